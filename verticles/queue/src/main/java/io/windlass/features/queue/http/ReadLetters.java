package io.windlass.features.queue.http;

import io.windlass.features.queue.state.DeadLetter;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.Range;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.FindTopic;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Reads the dead letters of a topic with their messages, the oldest first; those of a spread topic
 * one log after the other. The high bits of its cursors are the index of the log.
 */
public final class ReadLetters implements Plan<Topics> {
    public static final int BYTES_WANTED = 1 << 20;
    private static final int NUMBER_BITS = 32;

    private final Wanted wanted;
    private final Unpacker unpacker;
    private final Spreading spread;
    private final boolean isSpread;
    private final long cursor;
    private final List<Told> messages = new ArrayList<>();

    ReadLetters(Wanted wanted, Unpacker unpacker, Spreading spread) {
        this.wanted = wanted;
        this.unpacker = unpacker;
        this.spread = spread;
        this.isSpread = spread.has(wanted.topic);
        this.cursor = wanted.cursor.map(Long::parseLong).orElse(0L);
    }

    /** The dead letters that a client wants to see. */
    public record Wanted(
            Topic.Id topic,

            @Property(
                    value = "The maximum number of messages; fewer are returned if they" + " are large.",
                    example = "20",
                    min = 1,
                    max = 100,
                    defaultValue = "20")
            int limit,

            @Pages.NumberCursor Optional<String> cursor) {
        /** The letters of the page, and one more if there is a next page. */
        public List<DeadLetter> letters(Topics committed) {
            long after = cursor.map(Long::parseLong).orElse(0L);
            return committed
                    .topics
                    .find(topic)
                    .map(found -> committed.deliveries.letters.page(found, after, limit + 1))
                    .orElse(List.of());
        }
    }

    /** A dead letter with its message. */
    public record Told(
            ReadMessage message,

            @Property(value = "The consumer group that dead-lettered it.", example = "shipping")
            String group,

            @Property(value = "The number of deliveries to the group.", example = "5")
            int deliveries,

            @Property(
                    value = "Why it was not acknowledged.",
                    example = "not acknowledged in time",
                    type = StoredText.class)
            String reason,

            @Property(value = "When it became a dead letter.", example = "2026-11-22T09:00:00.000000000Z")
            long diedAtNanos) {
        public static Told of(DeadLetter letter, KeyedValue content, int omittedBytes) {
            return new Told(
                    ReadMessage.of(letter.id().partition(), letter.id().offset(), content)
                            .omitting(omittedBytes),
                    letter.group(),
                    letter.deliveries(),
                    letter.reason(),
                    letter.diedAtNanos());
        }
    }

    /** A page of dead letters. */
    public record Page(
            @Property("The dead letters with their consumer groups.")
            List<Told> messages,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    @Override
    public Step<Topics, Answer> begin(int partitions) {
        int home = Range.wasWhole(spread.topics().ranges(wanted.topic))
                ? spread.index(wanted.topic.route(), partitions)
                : 0;
        // A topic that began in one log reads that one first, so that its cursors from before go on.
        IntUnaryOperator logAt = place -> place == 0 ? home : place == home ? 0 : place;
        return read(
                IntStream.range(0, partitions)
                        .filter(place -> spread.mayBeIn(wanted.topic, logAt.applyAsInt(place), partitions))
                        .filter(place -> !isSpread || place >= cursor >>> NUMBER_BITS)
                        .iterator(),
                logAt,
                Optional.empty());
    }

    private Step<Topics, Answer> read(Iterator<Integer> logs, IntUnaryOperator logAt, Optional<String> next) {
        if (next.isPresent() || !logs.hasNext()) {
            return Plan.done(Answer.done(new Page(messages, next)));
        }
        int index = logs.next();
        long base = isSpread ? (long) index << NUMBER_BITS : 0;
        boolean isFull = messages.stream().mapToLong(one -> one.message.size()).sum() >= BYTES_WANTED;
        Look look = new Look(
                wanted.topic,
                isSpread,
                unpacker,
                Math.max(0, cursor - base),
                isFull ? 0 : wanted.limit - messages.size());
        return FindTopic.whenCopied(wanted.topic, () -> Plan.read(Route.at(logAt.applyAsInt(index)), look))
                .then(part -> {
                    messages.addAll(part.messages);
                    return read(logs, logAt, part.last.map(number -> Long.toString(base + number)));
                });
    }

    /** The dead letters of one log; {@code last} is the number after which it has more. */
    private record Part(List<Told> messages, Optional<Long> last) {}

    private record Look(Topic.Id id, boolean isSpread, Unpacker unpacker, long after, int room)
            implements Lookup<Topics, Part> {
        @Override
        public Finding<Topics> ask(Topics committed, Moment now, Consumer<Part> found) {
            Optional<Topic> topic = committed.topics.find(id);
            if (topic.isEmpty()) {
                return new Finding.Found<>(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND));
            }
            if (committed.spreads.has(topic.get()) != isSpread) {
                return new Finding.Found<>(SharedTable.STALE);
            }
            List<DeadLetter> letters = committed.deliveries.letters.page(topic.get(), after, room + 1);
            List<LaneIndex> indexes = letters.stream()
                    .map(letter -> index(committed, letter.id()))
                    .toList();
            return MessageDecoder.trace(unpacker, BYTES_WANTED, reader -> {
                reader.omitLarge();
                Part part = read(reader, letters, indexes);
                return rows -> Lookup.done(found, part);
            });
        }

        private Part read(MessageDecoder reader, List<DeadLetter> letters, List<LaneIndex> indexes) {
            List<Told> messages = new ArrayList<>();
            for (int i = 0; i < letters.size(); i++) {
                if (i == room || !add(reader, letters.get(i), indexes.get(i), messages)) {
                    return new Part(
                            messages,
                            Optional.of(i == 0 ? after : letters.get(i - 1).number()));
                }
            }
            return new Part(messages, Optional.empty());
        }
    }

    private static LaneIndex index(Topics committed, Delivery.Id id) {
        return committed.indexes.from(committed.lane(id.progress().lane()).orElseThrow(), id.offset(), 1);
    }

    /** Adds the message of a dead letter; false if the reader has no room for it. */
    private static boolean add(MessageDecoder reader, DeadLetter letter, LaneIndex index, List<Told> messages) {
        long offset = letter.id().offset();
        MessageDecoder.Visitor one = (at, content) -> {
            if (at == offset) {
                messages.add(Told.of(letter, content, reader.omittedBytes()));
            }
            return false;
        };
        return reader.read(index, offset, one) > offset;
    }
}
