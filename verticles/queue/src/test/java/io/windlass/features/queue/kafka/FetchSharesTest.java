package io.windlass.features.queue.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.queue.KafkaUser;
import io.windlass.features.queue.batch.Batch;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FetchSharesTest {
    @Test
    void partitionsWithABacklogShareTheBytesOfAFetch() {
        KafkaUser user = new KafkaUser(Unpacker.NONE, 1);
        user.put("orders", 3);
        Batch batch = KafkaUser.batch(List.of("a=1"));
        List<Broker.Wanted> wanted = new ArrayList<>();
        for (int partition = 0; partition < 3; partition++) {
            Broker.NamedPartition lane = new Broker.NamedPartition("orders", partition);
            wanted.add(new Broker.Wanted(lane, 0, 1 << 20));
            for (int i = 0; i < 10 && partition < 2; i++) {
                user.produce(lane, batch);
            }
        }

        List<Broker.Found> found = new ArrayList<>();
        var limits = new Broker.FetchLimits(1, 6 * batch.size(), 0, false);
        user.queue.run(user.broker.fetch(0, wanted, limits, new MappingLease(0), found::addAll));

        assertEquals(
                List.of(3, 3, 0),
                found.stream()
                        .map(one -> one.batches().stream()
                                .mapToInt(ByteBuffer::remaining)
                                .sum())
                        .map(bytes -> bytes / batch.size())
                        .toList());
    }
}
