package io.windlass.features.queue.topics;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.EmptyBatches;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.OffsetGaps;
import io.windlass.features.queue.state.RetainedMessages;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.log.RestoreGap;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * Lets a restored topic go on beyond the offsets of its lost messages. Readers cross the gap like one that compaction
 * has left. Sent by the node before {@link BeginIncarnation}, possibly more than once.
 */
@Message(value = 0x081E, format = 4)
public record SkipOffsets(int incarnation, Topic.Id topic) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        long end = RestoreGap.micros(moment.timeNanos());
        List<TopicPartition.Id> lanes = state.topics.find(topic).stream()
                .flatMap(found -> state.lanesHere(found).stream())
                .filter(lane -> lane.end() < end)
                .map(TopicPartition::id)
                .toList();
        return incarnation == state.incarnation() || lanes.isEmpty()
                ? UNCHANGED
                : Outcome.logged(new OffsetsSkipped(this, lanes, end));
    }

    /** Each of the lanes got an empty batch that reaches up to the offset {@code end}. */
    @Message(value = 0x089E, format = 4)
    public record OffsetsSkipped(SkipOffsets cause, List<TopicPartition.Id> lanes, long end) implements BatchEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            Topic topic = state.topics.find(cause.topic).orElseThrow();
            for (TopicPartition.Id id : lanes) {
                TopicPartition lane = state.lane(topic, id.partition());
                state.gaps.put(OffsetGaps.of(state, lane).and(lane.end(), end));
                state.append(
                        lane,
                        new BatchLocation(lane.end(), moment.sequence(), 0, Batch.HEAD, moment.timeNanos()),
                        end - lane.end());
            }
        }

        @Override
        public LoggedBatch batch(BatchLocation place) {
            return new LoggedBatch(end - 1, EmptyBatches.until(end));
        }

        @Override
        public boolean isRetained(RetainedMessages messages, long sequence) {
            return lanes.stream().anyMatch(lane -> messages.has(lane, end, sequence));
        }
    }
}
