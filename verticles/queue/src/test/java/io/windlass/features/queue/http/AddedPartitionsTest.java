package io.windlass.features.queue.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.SeveralLogsTest;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group shares by key while its topic gains partitions, which moves keys. */
class AddedPartitionsTest {
    private final QueueFeature feature = new QueueFeature(Unpacker.NONE, true);
    private CalledGroup<Topics> queue = CalledGroup.of(feature, 3).withSpreadPlans();

    /** The unfinished values of each key, in the order in which they were sent. */
    private final Map<String, Deque<String>> unfinished = new TreeMap<>();

    /** The receipts of the messages that are out, by key. */
    private final Map<String, String> receipts = new TreeMap<>();

    private int sent;

    @Seeds(10)
    void everyKeyKeepsItsOrderAndWaitsForNoOther(long seed) {
        Random random = new Random(seed);
        queue = CalledGroup.of(feature, 1 + random.nextInt(3)).withSpreadPlans();
        long partitions = 1;
        resize(partitions);
        for (int step = 0; step < 150 || !unfinished.isEmpty(); step++) {
            int dice = step < 150 ? random.nextInt(20) : 5 + random.nextInt(15);
            if (dice == 0) {
                resize(++partitions);
            } else if (dice < 5) {
                send(Collections.nCopies(random.nextInt(10) == 0 ? 40 : 1, "k" + random.nextInt(8)));
            } else if (dice < 12) {
                if (!poll(1 + random.nextInt(4))) {
                    assertEquals(unfinished.keySet(), receipts.keySet());
                }
            } else if (!receipts.isEmpty()) {
                acknowledge(List.copyOf(receipts.keySet()).get(random.nextInt(receipts.size())));
            }
        }
        queue.partitions()
                .forEach(log ->
                        FeatureContract.checkReplay(feature, log, log.log().size() / 2));
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 2_500})
    void thousandsOfBusyKeysKeepTheirOrder(int keys) {
        for (long partitions : List.of(2L, 5L)) {
            resize(partitions);
            for (int first = 0; first < keys; first += 500) {
                send(IntStream.range(first, first + 500)
                        .mapToObj(key -> "k" + key)
                        .toList());
            }
        }

        while (!unfinished.isEmpty()) {
            if (!poll(1_000)) {
                assertEquals(keys, receipts.size());
                List.copyOf(receipts.keySet()).forEach(this::acknowledge);
            }
        }
    }

    private void resize(long partitions) {
        queue.call("PUT /v1/topics/{topic}", "topic", "jobs", "partitions", partitions);
    }

    private void send(List<String> keys) {
        List<Map<String, String>> messages = new ArrayList<>();
        for (String key : keys) {
            String value = "v" + sent++;
            unfinished.computeIfAbsent(key, none -> new ArrayDeque<>()).add(value);
            messages.add(Map.of("key", key, "value", value));
        }
        queue.call("POST /v1/topics/{topic}/messages", "topic", "jobs", "messages", messages);
    }

    /** Returns whether the poll got messages. */
    private boolean poll(long limit) {
        Answer answer = queue.call(
                "POST /v1/groups/{group}/poll",
                "group",
                "g",
                "member",
                "m",
                "topics",
                List.of("jobs"),
                "share",
                "keys",
                "limit",
                limit);
        List<String> keys = SeveralLogsTest.values(answer, "key");
        List<String> given = SeveralLogsTest.values(answer, "receipt");
        assertEquals(
                keys.stream().map(key -> unfinished.get(key).peek()).toList(), SeveralLogsTest.values(answer, "value"));
        for (int i = 0; i < keys.size(); i++) {
            assertNull(receipts.put(keys.get(i), given.get(i)));
        }
        return !keys.isEmpty();
    }

    private void acknowledge(String key) {
        queue.call("POST /v1/groups/{group}/ack", "group", "g", "receipts", List.of(receipts.remove(key)));
        unfinished.get(key).remove();
        if (unfinished.get(key).isEmpty()) {
            unfinished.remove(key);
        }
    }
}
