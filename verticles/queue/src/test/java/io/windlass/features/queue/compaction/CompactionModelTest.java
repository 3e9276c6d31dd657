package io.windlass.features.queue.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.KafkaUser;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.DeleteMessages;
import io.windlass.features.queue.topics.QueueLog;
import io.windlass.features.queue.topics.RetainedEvents;
import io.windlass.features.queue.topics.Sent;
import io.windlass.features.queue.transactions.ParticipantEvent;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.feature.contract.DueWork;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.query.EventRange;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TransactionCoordinator;
import io.windlass.kernel.spi.queue.Unpacker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A compacted partition against the list of all that was committed to it, while transactions,
 * retention and changes of the leader come between the steps of the cleaner.
 */
class CompactionModelTest {
    private static final Broker.NamedPartition LANE = new Broker.NamedPartition("state", 0);

    private final SortedMap<Long, String> committed = new TreeMap<>();
    private final SortedMap<Long, String> open = new TreeMap<>();
    private Optional<LogJob<Topics>> job = Optional.empty();
    private Random random;
    private Unpacker unpacker;
    private KafkaUser user;
    private LiveRun<Topics> log;
    private TransactionCoordinator.Transactor producer;
    private int keys;
    private int sequence;

    @Seeds(6)
    void theNewestMessageOfEachKeyStaysAndTheRestLeavesTheLog(long seed) {
        begin(seed);
        int cleaning = 1 + random.nextInt(6);
        for (int step = 0; step < 1_200; step++) {
            int dice = random.nextInt(100);
            if (dice < cleaning) {
                clean();
            } else if (dice < 16) {
                user.pass(Duration.ofSeconds(random.nextInt(3)));
            } else if (dice < 24) {
                endTransaction(random.nextBoolean());
            } else {
                send(dice < 45);
            }
            if (seed % 3 == 0 && step % 97 == 96) {
                deleteSome();
            }
            if (step % 150 == 0) {
                check();
            }
        }
        endTransaction(true);
        check();
        settle();
        SortedMap<Long, String> left = check();
        assertEquals(left, user.poll(LANE, "workers"));
        assertEquals(table(left).size(), left.size(), "a key twice, or a tombstone");
        assertTrue(needed().stream()
                        .filter(event -> event instanceof Sent || event instanceof ParticipantEvent)
                        .count()
                <= 1);
        assertTrue(needed().size() <= left.size() + 3);
        assertEquals(0, unpacker.memory().used());
        user.checkReplay();
    }

    private void begin(long seed) {
        random = new Random(seed);
        // The small memory makes for chunks of a few batches, and for maps of 28 keys.
        unpacker = Batches.unpacker(seed % 2 == 0 ? 4_000 : 1 << 20);
        user = new KafkaUser(unpacker, 1);
        log = user.queue.partitions().get(0);
        keys = 3 + random.nextInt(150);
        user.put(
                "state",
                1,
                "cleanup.policy",
                seed % 3 == 0 ? "compact,delete" : "compact",
                "retention.bytes",
                "20000",
                "delete.retention.ms",
                "5000");
        producer = user.init("writer", 900_000);
    }

    private void send(boolean isTransactional) {
        List<String> messages = new ArrayList<>();
        for (int i = random.nextInt(4); i >= 0; i--) {
            messages.add("k" + random.nextInt(keys) + (random.nextInt(5) == 0 ? "" : "=" + random.nextInt()));
        }
        Batch batch = KafkaUser.batch(messages);
        batch = random.nextInt(4) == 0 ? Batches.gzipped(batch, messages.size()) : batch;
        if (isTransactional) {
            user.queue.run(user.broker.transactions().extend(producer, List.of(LANE), none -> {}));
            batch = Batches.transactional(batch, producer.producer(), producer.epoch(), sequence);
            sequence += messages.size();
        }
        long offset = AnswerNumbers.of(user.produce(LANE, batch), "offset");
        assertTrue(offset >= 0);
        for (String message : messages) {
            (isTransactional ? open : committed).put(offset++, message);
        }
    }

    private void endTransaction(boolean isCommit) {
        if (!open.isEmpty()) {
            assertInstanceOf(
                    Answer.Accepted.class,
                    user.queue.run(user.broker.transactions().end(producer, isCommit)));
            committed.putAll(isCommit ? open : Map.of());
            open.clear();
        }
    }

    /** A few steps. At times a command comes late, and at times the leader changes. */
    private void clean() {
        job = job.or(new DueWork<>(log)::dueJob);
        for (int steps = 1 + random.nextInt(12); steps > 0 && job.isPresent(); steps--) {
            Optional<List<Command<Topics>>> made = new DueWork<>(log).step(job.get());
            if (random.nextInt(6) == 0) {
                send(false);
                user.pass(Duration.ZERO);
            }
            made.orElse(List.of()).forEach(log::submit);
            log.commitAll();
            if (made.isEmpty() || random.nextInt(15) == 0) {
                endJob();
            }
        }
    }

    /** The partition may then start within a batch, or within a gap. */
    private void deleteSome() {
        TopicPartition lane = log.decided().lane(0, LANE).orElseThrow();
        long offset = Math.min(lane.end(), lane.start() + random.nextInt(40));
        assertInstanceOf(
                Answer.Accepted.class,
                user.queue.run(logs -> new DeleteMessages(new Topic.Id(0, "state"), 0, offset, false, Optional.empty())
                        .run(Spreading.NONE)));
    }

    private void endJob() {
        job.ifPresent(LogJob::close);
        job = Optional.empty();
    }

    /** Cleans until nothing is due; the last message has a key of its own. */
    private void settle() {
        endJob();
        committed.put(AnswerNumbers.of(user.produce(LANE, KafkaUser.batch(List.of("last=1"))), "offset"), "last=1");
        user.put("state", 1, "max.compaction.lag.ms", "1000");
        int passes = 0;
        do {
            assertTrue(passes++ < 300, "compaction never comes to rest");
            user.pass(Duration.ofMinutes(1));
        } while (new DueWork<>(log).runJob());
    }

    /** Checks all ways to read, and returns what they find. */
    private SortedMap<Long, String> check() {
        TopicPartition lane = log.decided().lane(0, LANE).orElseThrow();
        SortedMap<Long, String> all =
                committed.subMap(lane.start(), Math.max(lane.start(), open.isEmpty() ? lane.end() : open.firstKey()));
        SortedMap<Long, String> found = user.consume(LANE, lane.start(), 1 + random.nextInt(3_000), true);
        found.forEach((offset, message) -> assertEquals(all.get(offset), message));
        assertEquals(table(all), table(found));
        assertEquals(found, user.read(LANE, 1 + random.nextInt(200)));
        long middle = lane.start() + random.nextLong(lane.end() - lane.start() + 1);
        assertEquals(found.tailMap(middle), user.consume(LANE, middle, 500, true));
        checkIndex(lane);
        return found;
    }

    /** The sizes add up, and retention keeps every event that the index names. */
    private void checkIndex(TopicPartition lane) {
        Set<Long> named = new TreeSet<>();
        long[] bytes = {0};
        log.ask((rows, now) -> {
            LaneIndex index = rows.indexes.from(lane, lane.start(), Integer.MAX_VALUE);
            return QueueLog.trace(events -> {
                index.walkAll(
                        node -> {
                            named.add(node.sequence());
                            return events.read(node);
                        },
                        lane.start(),
                        place -> {
                            bytes[0] += place.bytes();
                            named.add(place.sequence());
                            return true;
                        });
                return later -> Lookup.done();
            });
        });
        assertEquals(lane.bytes(), bytes[0]);
        NeededEvents<Topics> needed = RetainedEvents.in(log.tables().cut());
        List<EventRange> ranges = new ArrayList<>();
        needed.forEachRange(ranges::add);
        for (long number : named) {
            assertTrue(needed.contains(log.event(log.log().get((int) number - 1)), number));
            assertTrue(ranges.stream().anyMatch(one -> one.first() <= number && number <= one.last()));
        }
    }

    private List<Event<Topics>> needed() {
        NeededEvents<Topics> needed = RetainedEvents.in(log.tables().cut());
        return log.log().stream()
                .filter(entry ->
                        needed.contains(log.event(entry), entry.moment().sequence()))
                .map(log::event)
                .toList();
    }

    /** The values that a reader of all these messages ends up with. */
    private static Map<String, String> table(SortedMap<Long, String> messages) {
        Map<String, String> table = new TreeMap<>();
        messages.values()
                .forEach(message ->
                        table.compute(message.split("=", 2)[0], (key, old) -> message.contains("=") ? message : null));
        return table;
    }
}
