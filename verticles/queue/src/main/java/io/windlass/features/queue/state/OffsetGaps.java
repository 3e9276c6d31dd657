package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import java.util.List;
import java.util.stream.Stream;

/** The offsets of a lane that restores have skipped. No count of messages includes them. */
public record OffsetGaps(
        TopicPartition.Id lane,

        @Property(value = "The gaps, in order.", max = OffsetGaps.GAPS_MAX)
        List<Gap> gaps) implements TopicRow {
    static final RecordTable<TopicPartition.Id, OffsetGaps> ROWS =
            RecordTable.of("offset-gaps", TopicPartition.Id.class, OffsetGaps.class);

    static final int GAPS_MAX = 1_000;

    /** The offsets {@code [from, to)}. */
    record Gap(long from, long to) {}

    public static OffsetGaps of(Topics state, TopicPartition lane) {
        return state.gaps.find(lane.id()).orElseGet(() -> new OffsetGaps(lane.id(), List.of()));
    }

    /** Returns a copy with the offsets {@code [from, to)} as its newest gap. */
    public OffsetGaps and(long from, long to) {
        Stream<Gap> older = gaps.stream().skip(gaps.size() < GAPS_MAX ? 0 : 1);
        return new OffsetGaps(
                lane, Stream.concat(older, Stream.of(new Gap(from, to))).toList());
    }

    /** The number of skipped offsets from {@code offset} on. */
    public long countFrom(long offset) {
        return gaps.stream()
                .mapToLong(gap -> Math.max(0, gap.to - Math.max(gap.from, offset)))
                .sum();
    }

    /** The first offset from {@code offset} on that was not skipped. */
    long next(long offset) {
        long next = offset;
        for (Gap gap : gaps) {
            next = gap.from <= next ? Math.max(next, gap.to) : next;
        }
        return next;
    }

    @Override
    public int topicNumber() {
        return lane.topic();
    }
}
