package io.windlass.kernel.partition.events;

import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.Consensus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The newest committed frames in memory, for streams. The log is written past the page cache, so
 * reading its end back would compete with its syncs. Confined to the history loop.
 */
final class RecentFrames {
    private static final long BYTES_MAX = 8L << 20;

    /** The memory of a frame beside its payload. */
    private static final int OVERHEAD_BYTES = 160;

    private final EventCodec codec;
    private final TreeMap<Long, Frame> frames = new TreeMap<>();
    private final long bytesMax;
    private long bytes;

    RecentFrames(EventCodec codec, long cachedBytes) {
        this.codec = codec;
        this.bytesMax = half(cachedBytes);
    }

    /** Gathers frames on the partition's loop, and pauses while they are not consumed. */
    static final class Collector {
        private final List<Consensus.Proposal> waiting = new ArrayList<>();
        private final long bytesMax;
        private long room;

        Collector(long cachedBytes) {
            this.bytesMax = half(cachedBytes);
        }

        void add(Consensus.Proposal frame) {
            room -= size(frame);
            if (room > 0) {
                waiting.add(frame);
            } else {
                waiting.clear();
            }
        }

        List<Consensus.Proposal> take() {
            List<Consensus.Proposal> taken = List.copyOf(waiting);
            waiting.clear();
            room = bytesMax;
            return taken;
        }
    }

    /** A frame, with the offsets of its events once one is read. */
    final class Frame {
        private final Consensus.Proposal events;
        private int[] offsets = {};

        private Frame(Consensus.Proposal events) {
            this.events = events;
        }

        /** As {@link EventReader#readOn}. */
        EventReader.Row readOn(long sequence, int max, IntPredicate isSkipped) {
            Source source = Source.sharing(events.bytes());
            if (offsets.length == 0) {
                offsets = new int[events.count()];
                for (int i = 1; i < offsets.length; i++) {
                    codec.skip(source, 1);
                    offsets[i] = source.position();
                }
            }
            List<EventReader.Dated> found = new ArrayList<>();
            long next = sequence;
            for (; holds(next) && found.size() < max; next++) {
                source.position(offsets[(int) (next - events.firstSequence())]);
                if (!isSkipped.test(codec.nextType(source))) {
                    found.add(new EventReader.Dated(codec.readShown(source), next, events.timeNanos()));
                }
            }
            return new EventReader.Row(found, next);
        }

        private boolean holds(long sequence) {
            return sequence < events.firstSequence() + events.count();
        }
    }

    void add(Consensus.Proposal frame) {
        if (frames.putIfAbsent(frame.firstSequence(), new Frame(frame)) == null) {
            bytes += size(frame);
        }
        while (bytes > bytesMax) {
            bytes -= size(frames.pollFirstEntry().getValue().events);
        }
    }

    /** The frame with an event, if it is in memory. */
    Optional<Frame> holding(long sequence) {
        return Optional.ofNullable(frames.floorEntry(sequence))
                .map(Map.Entry::getValue)
                .filter(frame -> frame.holds(sequence));
    }

    /** The cache and its collector share the partition's allowance. */
    private static long half(long cachedBytes) {
        return Math.min(BYTES_MAX, cachedBytes / 2);
    }

    private static int size(Consensus.Proposal frame) {
        return frame.bytes().length + OVERHEAD_BYTES;
    }
}
