package io.windlass.features.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.BatchException;
import io.windlass.features.queue.batch.BatchWriter;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.batch.EmptyBatches;
import io.windlass.features.queue.batch.RecordBatchReader;
import io.windlass.features.queue.kafka.KafkaBroker;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.DueWork;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.TopicCatalog;
import io.windlass.kernel.spi.queue.TransactionCoordinator;
import io.windlass.kernel.spi.queue.Unpacker;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The queue as a client of Kafka uses it. A message is {@code key=value}, a tombstone {@code key}.
 */
public final class KafkaUser {
    public final CalledGroup<Topics> queue;
    public final KafkaBroker broker;
    private final Unpacker unpacker;

    /** A queue whose topics spread over {@code logs} logs. */
    public KafkaUser(Unpacker unpacker, int logs) {
        this.unpacker = unpacker;
        this.queue = CalledGroup.of(new QueueFeature(unpacker, true), logs).withSpreadPlans();
        this.broker = new KafkaBroker(
                unpacker,
                new SharedTable.Source() {
                    @Override
                    public <T extends SharedTable> T shared(Class<T> type) {
                        return type.cast(queue.partitions().get(0).shared());
                    }
                },
                Spreading.of(true, logs));
    }

    /** Creates or changes a topic; {@code config} has names and values. */
    public void put(String topic, int partitions, String... config) {
        List<TopicCatalog.Edit> edits = IntStream.range(0, config.length / 2)
                .mapToObj(i -> TopicCatalog.Edit.of(config[2 * i], Optional.of(config[2 * i + 1])))
                .toList();
        assertInstanceOf(
                Answer.Accepted.class,
                queue.run(broker.change(
                        0,
                        new TopicCatalog.Change(topic, TopicCatalog.Mode.PUT, Optional.of(partitions), edits),
                        false)));
    }

    public static Batch batch(List<String> messages) {
        return BatchWriter.write(messages.stream()
                .map(text -> text.split("=", 2))
                .map(parts -> new KeyedValue(1, bytes(parts[0]), bytes(parts.length > 1 ? parts[1] : ""), List.of()))
                .toList());
    }

    private static Optional<ByteBuffer> bytes(String text) {
        return Optional.of(text)
                .filter(one -> !one.isEmpty())
                .map(one -> ByteBuffer.wrap(one.getBytes(StandardCharsets.UTF_8)));
    }

    public Answer produce(Broker.NamedPartition lane, Batch batch) {
        return queue.submit(((Read.Good<Verb.Intent<Topics>>) broker.append(0, lane, batch.bytes())).value());
    }

    /** One fetch. */
    public Broker.Found fetch(Broker.NamedPartition lane, long offset, int bytesMax, boolean isCommitted) {
        List<Broker.Found> found = new ArrayList<>();
        assertInstanceOf(
                Answer.Accepted.class,
                queue.run(broker.fetch(
                        0,
                        List.of(new Broker.Wanted(lane, offset, bytesMax)),
                        new Broker.FetchLimits(1, bytesMax, 0, isCommitted),
                        new MappingLease(0),
                        found::addAll)));
        return found.get(0);
    }

    /** Consumes from {@code first} to the end; every fetch must get further. */
    public SortedMap<Long, String> consume(Broker.NamedPartition lane, long first, int bytesMax, boolean isCommitted) {
        SortedMap<Long, String> messages = new TreeMap<>();
        long offset = first;
        while (true) {
            Broker.Found found = fetch(lane, offset, bytesMax, isCommitted);
            assertEquals(Optional.empty(), found.trouble());
            if (offset >= (isCommitted ? found.stableEnd() : found.end())) {
                return messages.tailMap(first);
            }
            long next = decode(found.batches(), isCommitted ? found.aborted() : List.of(), unpacker, messages);
            assertTrue(next > offset, "a fetch from " + offset + " gets no further");
            offset = next;
        }
    }

    /** Adds the messages of a fetch, and returns the offset of the next one. */
    private static long decode(
            List<ByteBuffer> pieces, List<Broker.Aborted> aborted, Unpacker unpacker, Map<Long, String> messages) {
        ByteBuffer all = Batches.joined(pieces);
        long next = -1;
        List<Broker.Aborted> left = new ArrayList<>(aborted);
        for (int at = 0; at < all.limit(); at += 12 + all.getInt(at + 8)) {
            Batch batch = new Batch(all.slice(at, 12 + all.getInt(at + 8)));
            assertTrue(batch.baseOffset() >= next, "batches overlap");
            next = batch.baseOffset() + batch.offsets();
            assertTrue(batch.count() > 0 || batch.size() == all.limit(), "an empty batch stands beside others");
            Predicate<Broker.Aborted> hides =
                    one -> one.producer() == batch.producer() && one.offset() <= batch.baseOffset();
            if (EmptyBatches.isAbortMarker(batch)
                    ? left.removeIf(hides)
                    : left.stream().anyMatch(hides)) {
                continue;
            }
            try (RecordBatchReader records = new RecordBatchReader(batch, unpacker)) {
                for (int i = 0; i < batch.count() && !Batches.isControl(batch); i++) {
                    records.next();
                    long offset = batch.baseOffset() + records.offsetDelta();
                    KeyedValue message = records.message();
                    messages.put(
                            offset,
                            text(message.key())
                                    + message.value()
                                            .map(value -> "=" + text(Optional.of(value)))
                                            .orElse(""));
                }
            } catch (BatchException e) {
                throw new AssertionError(e);
            }
        }
        return next;
    }

    private static String text(Optional<ByteBuffer> bytes) {
        return bytes.map(one -> StandardCharsets.UTF_8.decode(one).toString()).orElse("");
    }

    /** Reads a partition by HTTP in pages of {@code limit}, until a page gets no further. */
    public SortedMap<Long, String> read(Broker.NamedPartition lane, int limit) {
        SortedMap<Long, String> messages = new TreeMap<>();
        String before = "";
        String offset = "earliest";
        while (!offset.equals(before)) {
            before = offset;
            Answer page = queue.call(
                    "GET /v1/topics/{topic}/partitions/{partition}/messages",
                    "topic",
                    lane.topic(),
                    "partition",
                    Integer.toString(lane.partition()),
                    "offset",
                    offset,
                    "limit",
                    Integer.toString(limit));
            add(page, lane, messages);
            offset = Long.toString(AnswerNumbers.of(page, "next_offset"));
        }
        return messages;
    }

    /** Polls a topic as a new group by HTTP until a poll is empty; returns one partition. */
    public SortedMap<Long, String> poll(Broker.NamedPartition lane, String group) {
        SortedMap<Long, String> messages = new TreeMap<>();
        boolean hasMore = true;
        while (hasMore) {
            hasMore = add(
                    queue.call(
                            "POST /v1/groups/{group}/poll",
                            "group",
                            group,
                            "member",
                            "m",
                            "topics",
                            List.of(lane.topic()),
                            "auto_ack",
                            true),
                    lane,
                    messages);
        }
        return messages;
    }

    /** Adds the messages of a partition, and returns whether the answer has any at all. */
    private static boolean add(Answer answer, Broker.NamedPartition lane, Map<Long, String> messages) {
        List<?> all =
                (List<?>) Members.of(((Answer.Accepted) answer).document()).get("messages");
        for (Object one : all) {
            Map<?, ?> message = (Map<?, ?>) one;
            if (((Number) message.get("partition")).intValue() == lane.partition()) {
                assertNull(messages.put(
                        ((Number) message.get("offset")).longValue(),
                        message.get("key") + (message.get("value") instanceof String value ? "=" + value : "")));
            }
        }
        return !all.isEmpty();
    }

    /** Starts a transactional producer. */
    public TransactionCoordinator.Transactor init(String name, int timeoutMillis) {
        Answer answer = queue.run(
                broker.transactions().init(new TransactionCoordinator.Transactor(0, name, -1, -1), timeoutMillis));
        assertInstanceOf(Answer.Accepted.class, answer);
        return new TransactionCoordinator.Transactor(
                0, name, AnswerNumbers.of(answer, "producer"), (int) AnswerNumbers.of(answer, "epoch"));
    }

    /** Lets time pass, and submits the commands that become due. It runs no job and no errand. */
    public void pass(Duration time) {
        queue.partitions().forEach(log -> new DueWork<>(log).pass(time));
    }

    /** Checks that each log leads to its rows, also from a snapshot. */
    public void checkReplay() {
        queue.partitions()
                .forEach(log -> FeatureContract.checkReplay(
                        queue.feature(), log, log.log().size() / 2));
    }
}
