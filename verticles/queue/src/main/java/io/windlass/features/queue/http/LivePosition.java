package io.windlass.features.queue.http;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Resumable;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.record.NamedType;
import io.windlass.kernel.record.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The next offset of each partition in a stream of a topic, written {@code 7-0:17,1:4}. The first number tells the
 * topic
 * from an earlier one of its name; a topic in Kafka has none.
 */
public final class LivePosition {
    private static final String POSITION = "[0-9]{1,3}:[0-9]{1,18}";

    /** With more partitions, a position would outweigh its message, so only the last of each read has one. */
    private static final int NARROW_MAX = 64;

    private final LiveTopic.Wanted wanted;
    private final boolean isResumed;
    private final String resumedTopic;
    private String topic = "";
    private final SortedMap<Integer, Long> offsets = new TreeMap<>();

    /** A request for a stream. */
    public record Asked(
            LiveTopic.Wanted wanted,

            @Property(
                    value = "The id of a server-sent event, to go on after it. It replaces offset.",
                    example = "0:17,1:4",
                    type = Text.class)
            Optional<String> from) {}

    static final class Text extends NamedType<String> {
        Text() {
            super(FieldTypes.text(
                    "^([0-9]{1,10}-)?" + POSITION + "(," + POSITION + "){0,999}$",
                    23 * Topic.PARTITIONS_MAX + 11,
                    INVALID_FIELD));
        }
    }

    public LivePosition(Asked asked) {
        this.isResumed = asked.from.isPresent();
        this.wanted = isResumed
                ? new LiveTopic.Wanted(asked.wanted.topic(), asked.wanted.partition(), Optional.empty())
                : asked.wanted;
        String from = asked.from.orElse("");
        this.resumedTopic = from.substring(0, from.indexOf('-') + 1);
        for (String position : isResumed ? from.substring(resumedTopic.length()).split(",", -1) : new String[0]) {
            String[] numbers = position.split(":", -1);
            offsets.put(Integer.valueOf(numbers[0]), Long.valueOf(numbers[1]));
        }
    }

    /** The stream as if it were new; a resumed one begins at the ends until {@link #start} corrects that. */
    public LiveTopic.Wanted wanted() {
        return wanted;
    }

    void follow(Topic found) {
        topic = found.number() + "-";
    }

    /**
     * The first offset of a partition. That of a replaced topic is 0; a position beyond the end shows one only if it
     * has no
     * number, for a replica may lag.
     */
    public long start(int partition, long usual) {
        long known = offsets.getOrDefault(partition, 0L);
        boolean isReplaced = resumedTopic.isEmpty() ? known > usual : !resumedTopic.equals(topic);
        return !isResumed ? usual : isReplaced ? 0 : known;
    }

    /** Gives positions to the messages that are about to be sent. */
    public List<Document> mark(List<Document> news) {
        List<Document> marked = new ArrayList<>();
        for (Document one : news) {
            boolean isLast = marked.size() == news.size() - 1;
            boolean isMarked = isLast || offsets.size() <= NARROW_MAX;
            if (one instanceof LiveTopic.Come come) {
                offsets.put(come.message().partition(), come.message().offset() + 1);
            } else if (one instanceof LiveTopic.Begin begin) {
                offsets.clear();
                begin.partitions().forEach(from -> offsets.put(from.partition(), from.offset()));
                // With an offset, the request itself is the position before the first message.
                isMarked = isLast || wanted.offset().orElse("latest").equals("latest");
            }
            marked.add(isMarked ? new Resumable(one, text()) : one);
        }
        return marked;
    }

    private String text() {
        return offsets.entrySet().stream()
                .map(one -> one.getKey() + ":" + one.getValue())
                .collect(Collectors.joining(",", topic, ""));
    }
}
