package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import java.util.List;
import java.util.stream.Stream;

/**
 * The offsets that a lane had reached when its topic gained partitions. The <em>epoch</em> of a message is the number
 * of partitions that its topic had when it arrived. A key may have another lane in each epoch.
 */
public record Epochs(
        TopicPartition.Id lane,

        @Property(value = "The past epochs, in order.", max = Topic.PARTITIONS_MAX)
        List<End> ends)
        implements TopicRow {
    static final RecordTable<TopicPartition.Id, Epochs> ROWS =
            RecordTable.of("lane-epochs", TopicPartition.Id.class, Epochs.class);

    /** The first offset after an epoch. */
    record End(int epoch, long offset) {}

    public static Epochs of(Topics state, TopicPartition lane) {
        return state.epochs.find(lane.id()).orElseGet(() -> new Epochs(lane.id(), List.of()));
    }

    /** Returns a copy in which {@code epoch} ends with the lane's messages. It omits epochs that have expired. */
    public Epochs ending(int epoch, TopicPartition partition) {
        Stream<End> kept = ends.stream().filter(end -> end.offset > partition.start());
        return new Epochs(
                lane,
                Stream.concat(kept, Stream.of(new End(epoch, partition.end()))).toList());
    }

    /** The first offset of the present epoch. */
    public long presentFrom() {
        return ends.isEmpty() ? 0 : ends.get(ends.size() - 1).offset;
    }

    /** The epoch of an offset in a topic that now has {@code partitions}. */
    public int at(long offset, int partitions) {
        for (End end : ends) {
            if (offset < end.offset) {
                return end.epoch;
            }
        }
        return partitions;
    }

    @Override
    public int topicNumber() {
        return lane.topic();
    }
}
