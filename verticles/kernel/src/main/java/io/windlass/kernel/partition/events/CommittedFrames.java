package io.windlass.kernel.partition.events;

import io.windlass.kernel.log.FrameGate;
import io.windlass.kernel.log.LogFeed;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.ports.StartPoint;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads and checks the frames that a {@link LogReplay} applies. Confined to one thread, which may
 * differ from the one that applies them.
 */
public final class CommittedFrames implements Closeable {
    private static final int BLOCK_BYTES = 4 << 20;

    private final LogFeed feed;
    private final FrameGate gate;
    private final long end;
    private long index;

    /**
     * The valid frames among consecutive log entries.
     *
     * @param index of the last of these entries
     */
    public record Block(List<Consensus.Proposal> frames, long index) {}

    /** The entries after {@code from}, up to the index {@code end}. */
    CommittedFrames(ReadableDisk disk, LogSettings log, StartPoint from, long end) {
        this.feed = new LogFeed(disk, log, BLOCK_BYTES);
        this.gate = new FrameGate(from.sequence() + 1);
        this.index = from.index();
        this.end = end;
    }

    /** Reads the next block; empty after the last one. */
    public Optional<Block> next() throws IOException {
        if (index >= end) {
            return Optional.empty();
        }
        byte[] read = feed.behind(index, end).bytes();
        ByteBuffer bytes = ByteBuffer.wrap(read).order(ByteOrder.LITTLE_ENDIAN);
        List<Consensus.Proposal> frames = new ArrayList<>();
        for (int at = 0; at < read.length; ) {
            LogFrameHeader header = LogFrameHeader.read(bytes, at).orElseThrow();
            if (gate.admits(header)) {
                byte[] events = new byte[header.length() - LogFrameHeader.BYTES];
                bytes.get(at + LogFrameHeader.BYTES, events);
                frames.add(new Consensus.Proposal(header.firstSequence(), header.timeNanos(), header.count(), events));
            }
            at += header.length();
            index = header.index();
        }
        return Optional.of(new Block(frames, index));
    }

    @Override
    public void close() throws IOException {
        feed.close();
    }
}
