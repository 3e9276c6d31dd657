package io.windlass.features.queue.http;

import io.windlass.features.queue.state.DeadLetter;
import io.windlass.features.queue.state.LaneIndex;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the dead letters of a topic with their messages, the oldest first. */
public final class ReadLetters implements Question<Topics> {
    public static final int BYTES_WANTED = 1 << 20;

    private final Wanted wanted;
    private final Unpacker unpacker;

    ReadLetters(Wanted wanted, Unpacker unpacker) {
        this.wanted = wanted;
        this.unpacker = unpacker;
    }

    /** The dead letters that a client wants to see. */
    public record Wanted(
            Topic.Id topic,
            @Property(
                            value =
                                    "The maximum number of messages; fewer are returned if they"
                                            + " are large.",
                            example = "20",
                            min = 1,
                            max = 100,
                            defaultValue = "20")
                    int limit,
            @Property(
                            value = "The next_cursor of the previous page.",
                            example = "7",
                            pattern = "^[0-9]{1,18}$",
                            max = 18)
                    Optional<String> cursor) {
        /** The letters of the page, and one more if there is a next page. */
        public List<DeadLetter> letters(Topics committed) {
            long after = cursor.map(Long::parseLong).orElse(0L);
            return committed
                    .topics
                    .find(topic)
                    .map(found -> committed.deadLetters.of(found, after, limit + 1))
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
                            max = GroupEndpoints.REASON_CHARS_MAX)
                    String reason,
            @Property(
                            value = "When it became a dead letter.",
                            example = "2026-11-22T09:00:00.000000000Z")
                    long diedAtNanos) {
        public static Told of(DeadLetter letter, KeyedValue content) {
            return new Told(
                    ReadMessage.of(letter.id().partition(), letter.id().offset(), content),
                    letter.group(),
                    letter.deliveries(),
                    letter.reason(),
                    letter.diedAtNanos());
        }
    }

    /** A page of dead letters. */
    public record Page(
            @Property("The dead letters with their consumer groups.") List<Told> messages,
            @Property(value = "The cursor of the next page; null on the last page.", example = "7")
                    Optional<String> nextCursor)
            implements RecordDocument {}

    @Override
    public Finding<Topics> ask(Topics committed, Moment now) {
        Optional<Topic> topic = committed.topics.find(wanted.topic);
        if (topic.isEmpty()) {
            return new Finding.Found<>(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND));
        }
        List<DeadLetter> letters = wanted.letters(committed);
        List<Optional<LaneIndex>> indexes =
                letters.stream().map(letter -> index(committed, letter.id())).toList();
        return MessageDecoder.trace(
                unpacker,
                BYTES_WANTED,
                reader -> {
                    Answer page = Answer.done(page(reader, letters, indexes));
                    return rows -> new Finding.Found<>(page);
                });
    }

    /** The index at a dead letter; empty if its message has expired. */
    private static Optional<LaneIndex> index(Topics committed, DeadLetter.Id id) {
        return committed
                .lane(id.progress().lane())
                .filter(lane -> lane.start() <= id.offset())
                .map(lane -> committed.indexes.from(lane, id.offset(), 1));
    }

    private Page page(
            MessageDecoder reader, List<DeadLetter> letters, List<Optional<LaneIndex>> indexes) {
        List<Told> messages = new ArrayList<>();
        for (int i = 0; i < letters.size(); i++) {
            if (i == wanted.limit || !add(reader, letters.get(i), indexes.get(i), messages)) {
                return new Page(messages, Optional.of(Long.toString(letters.get(i - 1).number())));
            }
        }
        return new Page(messages, Optional.empty());
    }

    /** Adds the message of a dead letter; false if the reader has no room for it. */
    private static boolean add(
            MessageDecoder reader,
            DeadLetter letter,
            Optional<LaneIndex> index,
            List<Told> messages) {
        long offset = letter.id().offset();
        MessageDecoder.Visitor one =
                (at, content) -> {
                    if (at == offset) {
                        messages.add(Told.of(letter, content));
                    }
                    return false;
                };
        return index.isEmpty() || reader.read(index.get(), offset, one) > offset;
    }
}
