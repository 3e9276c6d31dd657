package io.windlass.kernel.raft.messages;

import io.microraft.model.log.LogEntry;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.ports.FrameLocation;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The frames after the older snapshot position. MicroRaft starts and restarts from them, and they
 * are sent to other members.
 *
 * <p>Used on the Raft loop.
 */
public final class Tail {
    /** The bounds of the applied frames that stay in memory for a follower; it gets older ones from the disk. */
    private static final int KEPT_FRAMES_MAX = 64;

    private static final int KEPT_BYTES_MAX = 2 << 20;

    private final LogReader reader;
    private final ArrayDeque<FrameOperation> kept = new ArrayDeque<>();
    private final TreeMap<Long, FrameOperation> frames = new TreeMap<>();
    private long durableIndex;
    private long truncations;
    private long keptBytes;

    public Tail(LogReader reader) {
        this.reader = reader;
    }

    /** Adds the next frame, which may not be durable yet. */
    public void add(FrameOperation frame) {
        frames.put(frame.header().index(), frame);
    }

    /** Drops the frames from {@code index} on, which are being replaced. */
    public void truncateFrom(long index) {
        frames.tailMap(index, true).clear();
        durableIndex = Math.min(durableIndex, index - 1);
        truncations++;
    }

    /** Counts truncations, each of which invalidates the position of a log reader. */
    public long truncations() {
        return truncations;
    }

    /** Drops the frames up to and including {@code index}, and closes the open segment files. */
    public void forgetUntil(long index) throws IOException {
        frames.headMap(index, true).clear();
        reader.close();
    }

    /** Keeps the payload of an applied frame until {@link #releaseUntil}. */
    public void applied(FrameOperation frame) {
        kept.add(frame);
        keptBytes += frame.header().length();
    }

    /** Releases the payloads of the applied frames up to {@code index}, and the oldest beyond the bounds. */
    public void releaseUntil(long index) {
        while (!kept.isEmpty()
                && (kept.element().header().index() <= index
                        || kept.size() > KEPT_FRAMES_MAX
                        || keptBytes > KEPT_BYTES_MAX)) {
            keptBytes -= kept.element().header().length();
            kept.remove().release();
        }
    }

    /** Recovery has found the log up to here. */
    public void recovered(long lastIndex) {
        durableIndex = lastIndex;
    }

    /** Everything up to now is durable. */
    public void flushed() {
        durableIndex = frames.isEmpty() ? durableIndex : frames.lastKey();
    }

    /** The newest frame that is on disk, 0 if there is none. */
    public long durableIndex() {
        return durableIndex;
    }

    public Optional<FrameOperation> frame(long index) {
        return Optional.ofNullable(frames.get(index));
    }

    /** The newest stamp among the frames up to {@code index}; 0 if none is at hand. */
    public int stamp(long index) {
        for (var frame = frames.get(index);
                frame != null;
                frame = frames.get(frame.header().index() - 1)) {
            if (frame.header().stamp() != 0) {
                return frame.header().stamp();
            }
        }
        return 0;
    }

    /** Whether the log is as long as {@code index}. */
    public boolean reaches(long index) {
        return index <= durableIndex || frames.containsKey(index);
    }

    /** Passes each frame's index and location to {@code receiver}. */
    public void places(BiConsumer<Long, FrameLocation> receiver) {
        frames.forEach((index, frame) -> receiver.accept(index, frame.place()));
    }

    /**
     * All frames as the library's entries.
     *
     * @param founded changes of members up to this index are those of an earlier group
     */
    public List<LogEntry> entries(long founded) {
        return frames.values().stream().map(frame -> frame.entry(founded)).toList();
    }

    /** The bytes of a frame, from memory or from disk. */
    public byte[] payload(FrameOperation frame) throws IOException {
        return frame.proposal().isPresent() ? frame.payload() : reader.payload(frame.place());
    }
}
