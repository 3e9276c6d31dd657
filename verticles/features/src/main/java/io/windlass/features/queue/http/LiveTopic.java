package io.windlass.features.queue.http;

import io.windlass.features.queue.state.LaneIndex;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.TopicPartition;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Follower;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Streams a topic's messages to one client, in order within each partition. */
public final class LiveTopic implements Follower<Topics> {
    private static final Answer DONE = Answer.done(out -> {});

    /** A read stops adding messages once it has this many bytes. */
    private static final int BYTES_WANTED = 1 << 18;

    private static final int MESSAGES_MAX = 1_000;

    /** The partitions that one read visits. */
    private static final int LANES_MAX = 64;

    private static final long WAIT_NANOS = 10_000_000_000L;

    private final Wanted wanted;
    private final Unpacker unpacker;
    private final List<Document> news = new ArrayList<>();

    /** The next offset to send, by partition. */
    private final Map<Integer, Long> told = new TreeMap<>();

    /**
     * The offsets reached by the latest read; copied to {@code told} when its messages are sent.
     */
    private final Map<Integer, Long> reached = new TreeMap<>();

    private Optional<Topic> topic = Optional.empty();

    /** The index of the partition that is read next. */
    private int turn;

    LiveTopic(Wanted wanted, Unpacker unpacker) {
        this.wanted = wanted;
        this.unpacker = unpacker;
    }

    /** The parameters of a stream. */
    public record Wanted(
            Topic.Id topic,
            @Property(value = "Only this partition.", example = "2", max = Topic.PARTITIONS_MAX - 1)
                    Optional<Integer> partition,
            @Property(
                            value =
                                    "The start offset in each partition, earliest or latest;"
                                            + " latest by default.",
                            example = "earliest",
                            pattern = "^([0-9]{1,18}|earliest|latest)$",
                            max = 18)
                    Optional<String> offset) {
        public long from(long start, long end) {
            return Math.min(end, OffsetType.resolve(offset.orElse("latest"), start, end));
        }
    }

    /** The first message of a stream, which lists the start offsets. */
    public record Begin(
            @Property(value = "Always begin.", example = "begin") String op,
            @Property("The streamed partitions.") List<From> partitions)
            implements RecordDocument {}

    /** The start offset in one partition. */
    public record From(
            @Property(value = "The partition.", example = "2") int partition,
            @Property(value = "The offset at which the stream starts.", example = "17")
                    long offset) {}

    /** A streamed message. */
    public record Come(
            @Property(value = "Always message.", example = "message") String op,
            ReadMessage message)
            implements RecordDocument {}

    /** Creates the subscription, which first checks that the topic exists. */
    Verb.Watching<Topics> watching() {
        Question<Topics> isThere =
                (committed, now) ->
                        refusal(committed)
                                .<Finding<Topics>>map(why -> new Finding.Found<>(why))
                                .orElseGet(() -> new Finding.Found<>(DONE));
        return new Verb.Watching<>(new Verb.Inquiry<>(wanted.topic.route(), isThere), this);
    }

    /** Returns an error if the topic or partition is missing, or the topic was recreated. */
    private Optional<Answer> refusal(Topics committed) {
        Optional<Topic> found = committed.topics.find(wanted.topic);
        if (found.isEmpty()
                || topic.filter(one -> one.number() != found.get().number()).isPresent()) {
            return Optional.of(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND));
        }
        return wanted.partition.filter(one -> one >= found.get().terms().partitions()).isPresent()
                ? Optional.of(Answer.rejected(QueueRejection.PARTITION_NOT_FOUND))
                : Optional.empty();
    }

    @Override
    public Question<Topics> question() {
        return this::ask;
    }

    @Override
    public List<Document> found() {
        List<Document> all = List.copyOf(news);
        news.clear();
        told.putAll(reached);
        return all;
    }

    private Finding<Topics> ask(Topics committed, Moment now) {
        Optional<Answer> refusal = refusal(committed);
        if (refusal.isPresent()) {
            return new Finding.Found<>(refusal.get());
        }
        topic = committed.topics.find(wanted.topic);
        news.clear();
        reached.clear();
        List<Integer> partitions =
                wanted.partition
                        .map(List::of)
                        .orElseGet(
                                () ->
                                        IntStream.range(0, topic.get().terms().partitions())
                                                .boxed()
                                                .toList());
        if (told.isEmpty()) {
            for (int partition : partitions) {
                TopicPartition lane = lane(committed, partition);
                reached.put(partition, wanted.from(lane.start(), lane.end()));
            }
            news.add(
                    new Begin(
                            "begin",
                            partitions.stream()
                                    .map(one -> new From(one, reached.get(one)))
                                    .toList()));
        } else {
            // A partition that was added meanwhile is streamed from its beginning.
            partitions.forEach(one -> reached.put(one, told.getOrDefault(one, 0L)));
        }
        return read(committed, partitions);
    }

    private TopicPartition lane(Topics committed, int partition) {
        return committed.lane(topic.orElseThrow(), partition);
    }

    /** Reads the partitions with new messages, round-robin; waits if there are none. */
    private Finding<Topics> read(Topics committed, List<Integer> partitions) {
        Map<Integer, LaneIndex> behind = new LinkedHashMap<>();
        for (int i = 0; i < partitions.size() && behind.size() < LANES_MAX; i++) {
            int place = (turn + i) % partitions.size();
            TopicPartition lane = lane(committed, partitions.get(place));
            long next = reached.merge(partitions.get(place), lane.start(), Math::max);
            if (next < lane.end()) {
                behind.put(place, committed.indexes.from(lane, next, MESSAGES_MAX));
            }
        }
        if (!behind.isEmpty()) {
            return MessageDecoder.trace(
                    unpacker,
                    BYTES_WANTED,
                    reader -> {
                        behind.forEach((place, index) -> take(reader, place, index));
                        return rows -> new Finding.Found<>(DONE);
                    });
        }
        return news.isEmpty()
                ? new Finding.Awaited<>(
                        committed.arrivals.in(
                                partitions.stream().map(one -> lane(committed, one).id()).toList()),
                        WAIT_NANOS,
                        DONE)
                : new Finding.Found<>(DONE);
    }

    private void take(MessageDecoder reader, int place, LaneIndex index) {
        if (reader.isFull() || news.size() >= MESSAGES_MAX) {
            return;
        }
        int partition = index.lane().id().partition();
        MessageDecoder.Visitor tell =
                (offset, content) -> {
                    news.add(new Come("message", ReadMessage.of(partition, offset, content)));
                    return news.size() < MESSAGES_MAX;
                };
        reached.put(partition, reader.read(index, reached.get(partition), tell));
        turn = place + 1;
    }
}
