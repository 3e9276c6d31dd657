package io.windlass.features.queue.topics;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.EmptyBatches;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.OffsetGaps;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.RetainedMessages;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.log.RestoreGap;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets a restored topic go on beyond the offsets of its lost messages. Readers cross the gap like one that compaction
 * has left. Sent by the node before {@link BeginIncarnation}, possibly more than once. Later partitions get the gap
 * when they are created, since the lost history may have had them too.
 */
@Message(value = 0x081E, format = 4)
public record SkipOffsets(int incarnation, Topic.Id topic) implements FreeingCommand {
    /** The outcome that logs {@code change}, which may add partitions to {@code topics}, and then their gaps. */
    static Outcome.Logged<Topics> after(QueueEvent change, Stream<Topic.Id> topics, Topics state, Moment moment) {
        if (state.incarnation() == 0) {
            return new Outcome.Logged<>(List.of(change));
        }
        List<Event<Topics>> events = new ArrayList<>(List.of(change));
        topics.forEach(topic -> events.add(new SkipOffsets(state.incarnation(), topic).event(moment)));
        return new Outcome.Logged<>(events, List.of(), Optional.of(change.answer(state, moment)));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        OffsetsSkipped event = event(moment);
        return event.lanes(state).isEmpty() ? UNCHANGED : Outcome.logged(event);
    }

    private OffsetsSkipped event(Moment moment) {
        return new OffsetsSkipped(this, RestoreGap.micros(moment.timeNanos()));
    }

    /** Each lane that had no gap of this restore got an empty batch that reaches up to the offset {@code end}. */
    @Message(value = 0x089E, format = 4)
    public record OffsetsSkipped(SkipOffsets cause, long end) implements BatchEvent {
        private List<TopicPartition> lanes(Topics state) {
            boolean hasBegun = cause.incarnation == state.incarnation();
            return state.topics.find(cause.topic).stream()
                    .flatMap(found -> state.lanesHere(found).stream())
                    .filter(lane -> lane.end() < end && (!hasBegun || lane.end() == 0))
                    .toList();
        }

        @Override
        public void evolve(Topics state, Moment moment) {
            for (TopicPartition lane : lanes(state)) {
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
            return IntStream.range(0, Topic.PARTITIONS_MAX)
                    .anyMatch(partition -> messages.hasBatch(cause.topic, partition, end, sequence));
        }
    }
}
