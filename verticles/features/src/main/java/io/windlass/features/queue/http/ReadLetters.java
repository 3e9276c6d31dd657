package io.windlass.features.queue.http;

import io.windlass.features.queue.state.BatchLocation;
import io.windlass.features.queue.state.DeadLetter;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.TopicPartition;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.Send;
import io.windlass.features.queue.topics.Sent;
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
    private final List<Told> messages = new ArrayList<>();
    private int bytes;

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
        messages.clear();
        bytes = 0;
        return next(committed, wanted.letters(committed), 0);
    }

    /** Reads the next dead letter whose message has not expired. */
    private Finding<Topics> next(Topics committed, List<DeadLetter> letters, int from) {
        for (int i = from; i < letters.size(); i++) {
            if (i == wanted.limit || bytes >= BYTES_WANTED) {
                return found(Optional.of(Long.toString(letters.get(i - 1).number())));
            }
            DeadLetter letter = letters.get(i);
            Optional<TopicPartition> lane =
                    committed
                            .lane(letter.id().progress().lane())
                            .filter(one -> one.start() <= letter.id().offset());
            if (lane.isPresent()) {
                BatchLocation place = committed.place(lane.get(), letter.id().offset());
                int further = i + 1;
                return new Finding.Logged<>(
                        place.sequence(),
                        (rows, event, moment) -> {
                            add(letter, place, ((Sent) event).cause().parts().get(place.part()));
                            return next(rows, letters, further);
                        });
            }
        }
        return found(Optional.empty());
    }

    private void add(DeadLetter letter, BatchLocation place, Send.Part part) {
        List<KeyedValue> contents = part.batch().messages(unpacker);
        int index = (int) (letter.id().offset() - place.offset());
        if (index < contents.size()) {
            KeyedValue content = contents.get(index);
            bytes += content.bytes();
            messages.add(Told.of(letter, content));
        }
    }

    private Finding<Topics> found(Optional<String> cursor) {
        return new Finding.Found<>(Answer.done(new Page(List.copyOf(messages), cursor)));
    }
}
