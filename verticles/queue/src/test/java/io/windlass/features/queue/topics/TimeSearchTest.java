package io.windlass.features.queue.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.BatchWriter;
import io.windlass.features.queue.kafka.KafkaBroker;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Searches by time against a list of all timestamps. */
class TimeSearchTest {
    private static final Broker.NamedPartition LANE = new Broker.NamedPartition("orders", 0);
    private static final long DAY = 86_400_000;

    private final Shop shop = new Shop();
    private final KafkaBroker broker = new KafkaBroker(Unpacker.NONE, new NoTables());
    private final List<Long> times = new ArrayList<>();

    @Seeds(6)
    void theFirstMessageAtOrAfterATimeIsFoundWhateverTheClocksOfProducers(long seed) {
        Random random = new Random(seed);
        shop.put("orders", "retention_bytes", 40_000L + random.nextInt(60_000));
        long lead = 0;
        for (int batch = 0; batch < 900; batch++) {
            if (random.nextInt(150) == 0) {
                lead = (random.nextInt(3) - 1L) * random.nextInt(100) * DAY;
            }
            if (batch % 20 == 0) {
                shop.tick(1);
            }
            long base = arrivalMillis() + lead;
            send(random.longs(1 + random.nextInt(3), base - 500, base + 500)
                    .boxed()
                    .toList());
        }
        shop.tick(2);

        int start = (int) shop.state().lane(0, LANE).orElseThrow().start();
        for (int i = 0; i < 40; i++) {
            long time = times.get(random.nextInt(times.size())) + random.nextInt(3) - 1;
            assertEquals(first(start, time), find(time));
        }
        long highest = Collections.max(times.subList(start, times.size()));
        assertEquals(first(start, highest), find(Broker.HIGHEST));
        assertEquals(List.of(-1L, -1L), find(highest + 1));
    }

    @Test
    void httpFindsAMessageInsideABatchByItsTimestamp() {
        shop.put("orders");
        send(List.of(1_000L, 3_000L, 2_000L));

        String page = shop.read("orders", 0, "time", "1970-01-01T00:00:02Z", "limit", "1");

        assertTrue(page.contains("\"next_offset\":2"), page);
    }

    @Test
    void aBatchThatUnderstatesItsHighestTimestampIsCorrected() {
        shop.put("orders");
        Batch batch = batch(List.of(1_000L, 3_000L));
        batch.correctMaxTimestamp(0);
        append(batch);

        assertEquals(List.of(1L, 3_000L), find(2_000));
    }

    @Test
    void aTopicOfFormat2IsSearchedWithoutNewRows() {
        shop.live()
                .submit(new PutTopic(
                        new Topic.Id(0, "orders"), Optional.empty(), Topic.Retention.USUAL, Optional.empty()));
        shop.live().commitAll();
        long later = arrivalMillis() + DAY;
        send(List.of(5L, later));

        assertEquals(List.of(1L, later), find(later - 1));
        assertEquals(List.of(1L, later), find(Broker.HIGHEST));
        assertEquals(
                0,
                shop.state()
                        .timestamps
                        .runs(shop.state().lane(0, LANE).orElseThrow())
                        .get(0)
                        .batches());
    }

    private long arrivalMillis() {
        List<Long> now = new ArrayList<>();
        shop.live().ask((rows, moment) -> Lookup.done(now::add, moment.timeNanos() / 1_000_000));
        return now.get(0);
    }

    private static Batch batch(List<Long> timestamps) {
        return BatchWriter.write(timestamps.stream()
                .map(time -> new KeyedValue(time, Optional.empty(), Optional.empty(), List.of()))
                .toList());
    }

    private void send(List<Long> timestamps) {
        times.addAll(timestamps);
        append(batch(timestamps));
    }

    private void append(Batch batch) {
        var intent = (Read.Good<Verb.Intent<Topics>>) broker.append(0, LANE, batch.bytes());
        shop.live().submit(intent.value().command());
        shop.live().commitAll();
    }

    private List<Long> first(int start, long time) {
        return IntStream.range(start, times.size())
                .filter(offset -> times.get(offset) >= time)
                .mapToObj(offset -> List.of((long) offset, times.get(offset)))
                .findFirst()
                .orElse(List.of(-1L, -1L));
    }

    private List<Long> find(long time) {
        List<Broker.TimedOffset> found = new ArrayList<>();
        Plans.run(
                broker.offsets(0, List.of(new Broker.TimedOffset(LANE, time, 0, Optional.empty())), found::addAll),
                List.of(shop.live()));
        return List.of(found.get(0).offset(), found.get(0).timeMillis());
    }
}
