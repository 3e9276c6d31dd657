package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.TopicPartition;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.stream.IntStream;

/** Reads the offset range and size of each partition of a topic. */
public record ShowPartitions(Topic.Id topic) implements Question<Topics> {
    /** All partitions of a topic. */
    public record Told(@Property("The partitions.") List<Part> partitions)
            implements RecordDocument {}

    /** A partition. */
    public record Part(
            @Property(value = "The number of the partition.", example = "2") int partition,
            @Property(value = "The start offset: the oldest retained one.", example = "0")
                    long startOffset,
            @Property(value = "The end offset, which the next new message gets.", example = "18")
                    long endOffset,
            @Property(value = "The size of the retained messages in bytes.", example = "4711")
                    long bytes) {
        /**
         * A lane that ran empty at the end of a page subtracts that page's last batch twice. {@link
         * Trimmed} is released, and must change the row as its release does.
         */
        static Part of(TopicPartition lane) {
            long bytes = Math.max(0, lane.bytes());
            return new Part(lane.id().partition(), lane.start(), lane.end(), bytes);
        }
    }

    @Override
    public Finding<Topics> ask(Topics committed, Moment now) {
        return Finding.found(
                committed
                        .topics
                        .find(topic)
                        .map(
                                found ->
                                        new Told(
                                                IntStream.range(0, found.terms().partitions())
                                                        .mapToObj(one -> committed.lane(found, one))
                                                        .map(Part::of)
                                                        .toList())),
                QueueRejection.TOPIC_NOT_FOUND);
    }
}
