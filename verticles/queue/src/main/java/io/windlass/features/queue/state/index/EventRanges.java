package io.windlass.features.queue.state.index;

import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.kernel.query.EventRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Summarizes where in the log the batches of an {@link IndexNode} lie. */
public final class EventRanges {
    static final int COUNT_MAX = 6;

    /** The bytes of a part of a send beside its batch. */
    private static final int PART_BYTES = 56;

    /** The bytes of a send beside its parts, with the header of its frame. */
    private static final int EVENT_BYTES = 104;

    /** A larger batch lies in fragments, which have a range of their own. */
    private static final int FRAME_BYTES_MAX = 2 << 20;

    private EventRanges() {}

    /** The range of one batch; {@code previous} is the sequence of the batch before it. */
    public static EventRange of(BatchLocation place, long previous) {
        int beside = PART_BYTES + (place.sequence() == previous ? 0 : EVENT_BYTES);
        return new EventRange(
                place.sequence(), place.sequence(), (place.bytes() > FRAME_BYTES_MAX ? 0 : place.bytes()) + beside);
    }

    /**
     * A few ranges that cover all the given ones. Neighbours are joined where that misplaces the
     * fewest bytes, so that bursts and pauses stay apart.
     */
    static List<EventRange> summary(List<EventRange> all) {
        List<EventRange> ranges = new ArrayList<>(all);
        ranges.sort(Comparator.comparingLong(EventRange::first));
        List<EventRange> few = new ArrayList<>();
        for (EventRange range : ranges) {
            few.add(range);
            if (few.size() > COUNT_MAX) {
                joinBest(few);
            }
        }
        return List.copyOf(few);
    }

    private static void joinBest(List<EventRange> ranges) {
        int best = 1;
        double least = Double.MAX_VALUE;
        for (int i = 1; i < ranges.size(); i++) {
            double misplaced = misplaced(ranges.get(i - 1), ranges.get(i));
            if (misplaced < least) {
                best = i;
                least = misplaced;
            }
        }
        EventRange second = ranges.remove(best);
        ranges.set(best - 1, joined(ranges.get(best - 1), second));
    }

    private static double misplaced(EventRange first, EventRange second) {
        EventRange both = joined(first, second);
        double density = (double) both.bytes() / both.length();
        return Math.max(0, first.bytes() - density * first.length())
                + Math.max(0, second.bytes() - density * second.length());
    }

    private static EventRange joined(EventRange first, EventRange second) {
        return new EventRange(first.first(), Math.max(first.last(), second.last()), first.bytes() + second.bytes());
    }
}
