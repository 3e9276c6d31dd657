package io.windlass.features.queue.topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.IndexNode;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Tables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** The index of a lane against a sorted map of all batches that ever came. */
class TopicPartitionsModelTest {
    private static final int STEPS = 6_000;
    private static final TopicPartition.Id LANE = new TopicPartition.Id(1, 0);
    private static final long HOUR = 3_600_000_000_000L;

    private final Topics topics = new Topics(new Tables(Topics.TABLES).committed());
    private final TreeMap<Long, BatchLocation> kept = new TreeMap<>();
    private long now = 1_800_000_000_000_000_000L;
    private final Map<Long, IndexNode.Content> stored = new HashMap<>();
    private final IndexNode.Reader nodes = node -> stored.get(node.sequence());
    private long sequence;

    @Seeds(20)
    void everyKeptOffsetLeadsToItsBatch(long seed) {
        Random random = new Random(seed);
        long bytesMax = random.nextBoolean() ? 20_000 << random.nextInt(8) : Long.MAX_VALUE;
        Topic.Retention retention = new Topic.Retention(
                1 + random.nextInt(48), bytesMax == Long.MAX_VALUE ? Optional.empty() : Optional.of(bytesMax));
        Topic topic = new Topic(new Topic.Id(0, "t"), 1, new Topic.Terms(1, retention, 5));
        topics.put(topic);
        long pause = (HOUR / 8) >> random.nextInt(6);
        long end = 0;
        for (int i = 0; i < STEPS; i++) {
            now += (long) (random.nextDouble() * pause) / 1_000_000 * 1_000_000;
            if (random.nextInt(20) == 0) {
                trim(topic, retention);
            }
            if (random.nextInt(50) == 0) {
                run(new StoreIndex(LANE));
            }
            int count = 1 + random.nextInt(3);
            BatchLocation place = new BatchLocation(end, ++sequence, random.nextInt(9), 1 + random.nextInt(900), now);
            topics.append(topics.lane(topic, 0), place, count);
            kept.put(end, place);
            end += count;
            if (random.nextInt(10) == 0) {
                assertReads(topic, random, end);
            }
        }
    }

    private void run(Command<Topics> command) {
        Moment moment = new Moment(1, ++sequence, now);
        if (command.decide(topics, moment) instanceof Outcome.Logged<Topics> logged) {
            logged.events().get(0).evolve(topics, moment);
            if (logged.events().get(0) instanceof IndexStored event) {
                stored.put(sequence, event.made().content());
            }
        }
    }

    private void trim(Topic topic, Topic.Retention retention) {
        TopicPartition lane = topics.lane(topic, 0);
        if (topics.indexes.isStored(lane) && lane.dueAtNanos() <= now) {
            LaneIndex index = topics.indexes.from(lane, lane.start(), 1);
            run(new TrimStored(LANE, lane.start(), lane.keeping(), index.expiry(nodes, now)));
        }
        run(new Trim(LANE));
        long bytes = kept.values().stream().mapToLong(BatchLocation::bytes).sum();
        while (!kept.isEmpty() && isOver(kept.firstEntry().getValue(), bytes, retention)) {
            bytes -= kept.pollFirstEntry().getValue().bytes();
        }
        assertEquals(bytes, topics.lane(topic, 0).bytes());
    }

    private boolean isOver(BatchLocation oldest, long bytes, Topic.Retention retention) {
        return oldest.timeNanos() + retention.nanos() <= now || (bytes > retention.bytes() && bytes > oldest.bytes());
    }

    private void assertReads(Topic topic, Random random, long end) {
        TopicPartition lane = topics.lane(topic, 0);
        assertEquals(kept.firstKey(), lane.start());
        assertEquals(end, lane.end());
        long offset = lane.start() + (long) (random.nextDouble() * (end - lane.start()));
        List<BatchLocation> walked = new ArrayList<>();
        topics.indexes.from(lane, offset, 300).walk(nodes, offset, place -> walked.add(place) && walked.size() < 300);
        assertEquals(
                kept.tailMap(kept.floorKey(offset)).values().stream().limit(300).toList(), walked);
        assertTrue(lane.fullPages() < 4 * IndexNode.PAGES, "the index stays in memory");
        long time = now - (long) (random.nextDouble() * 50 * HOUR);
        Optional<BatchLocation> since =
                kept.values().stream().filter(one -> one.timeNanos() >= time).findFirst();
        assertEquals(since, topics.indexes.since(lane, time).since(nodes, time));
        assertTrue(lane.dueAtNanos() <= kept.firstEntry().getValue().timeNanos() + 49 * HOUR);
    }
}
