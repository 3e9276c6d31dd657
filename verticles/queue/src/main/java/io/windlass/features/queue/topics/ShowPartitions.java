package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.OffsetGaps;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Reads the offset range and size of each partition of a topic. */
public record ShowPartitions(Topic.Id topic) implements Lookup<Topics, ShowPartitions.Share> {
    /** All partitions of a topic. */
    public record Told(@Property("The partitions.") List<Part> partitions) implements RecordDocument {}

    /** A partition. */
    public record Part(
            @Property(value = "The number of the partition.", example = "2")
            int partition,

            @Property(value = "The start offset: the oldest retained one.", example = "0")
            long startOffset,

            @Property(value = "The end offset, which the next new message gets.", example = "18")
            long endOffset,

            @Property(value = "The size of the retained messages in bytes.", example = "4711")
            long bytes,

            @Since(4) @Property(value = "The offsets between start and end that a restore has skipped.", example = "0")
            long skipped) {
        /**
         * A lane that ran empty at the end of a page subtracts that page's last batch twice. {@link
         * Trimmed} is released, and must change the row as its release does.
         */
        static Part of(Topics rows, TopicPartition lane) {
            long bytes = Math.max(0, lane.bytes());
            long skipped = OffsetGaps.of(rows, lane).countFrom(lane.start());
            return new Part(lane.id().partition(), lane.start(), lane.end(), bytes, skipped);
        }
    }

    /** The partitions in one log, and the number in all. */
    record Share(List<Part> parts, int count) {}

    @Override
    public Finding<Topics> ask(Topics committed, Moment now, Consumer<Share> found) {
        Optional<Topic> row = committed.topics.find(topic);
        return row.isEmpty()
                ? new Finding.Found<>(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND))
                : Lookup.done(
                        found,
                        new Share(
                                committed.lanesHere(row.get()).stream()
                                        .map(lane -> Part.of(committed, lane))
                                        .toList(),
                                row.get().terms().partitions()));
    }

    /** Asks the logs of the topic. */
    public Step<Topics, Answer> read(int logs, Spreading spread) {
        return FindTopic.whenCopied(
                        topic,
                        () -> Plan.readEach(
                                IntStream.range(0, logs).filter(log -> spread.mayBeIn(topic, log, logs)), log -> this))
                .map(shares -> {
                    List<Part> all = shares.stream()
                            .flatMap(share -> share.parts.stream())
                            .sorted(Comparator.comparingInt(Part::partition))
                            .toList();
                    return shares.stream().allMatch(share -> share.count == all.size())
                            ? Answer.done(new Told(all))
                            : SharedTable.STALE;
                });
    }
}
