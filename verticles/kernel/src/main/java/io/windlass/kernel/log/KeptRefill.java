package io.windlass.kernel.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;

/**
 * Writes one of the {@link KeptFiles} anew from the files of another replica, which arrive in
 * pieces. Replicas cut and rewrite their files differently, so events are matched by sequence. An
 * event that the other replica has dropped is never needed again. Confined to one thread.
 */
public final class KeptRefill {
    private final KeptFiles.Entry file;
    private final List<KeptFiles.Entry> sources;
    private final KeptWriter writer;

    /** The beginning of a frame whose rest is in the next piece. */
    private ByteBuffer pending;

    private FrameGate gate;
    private int source;
    private long offset;

    /**
     * @param sources the other replica's files that overlap {@code file}, in order, at least one
     */
    public KeptRefill(int partition, KeptFiles.Entry file, List<KeptFiles.Entry> sources, KeptRewrite.Output output) {
        this.file = file;
        this.sources = sources;
        this.writer = new KeptWriter(partition, file.name(), file.first(), output);
        beginSource();
    }

    /** The file that the next piece comes from. */
    public KeptFiles.Entry source() {
        return sources.get(source);
    }

    /** The offset of the next piece. */
    public long offset() {
        return offset;
    }

    /** Takes the next piece, verifying each frame; false when the output is complete. */
    public boolean take(byte[] piece) throws IOException {
        offset += piece.length;
        ByteBuffer all = ByteBuffer.allocate(pending.remaining() + piece.length);
        pending = all.put(pending).put(piece).flip().order(ByteOrder.LITTLE_ENDIAN);
        while (gate.nextSequence() < Math.min(source().end(), file.end())) {
            Optional<LogFrameHeader> frame = LogFrameHeader.read(pending, pending.position());
            if (frame.isEmpty()) {
                requireIncomplete();
                return true;
            }
            take(frame.get());
        }
        if (++source < sources.size()) {
            beginSource();
            return true;
        }
        writer.dropUntil(file.end());
        return false;
    }

    private void beginSource() {
        pending = ByteBuffer.allocate(0);
        gate = new FrameGate(source().first());
        offset = SegmentHeader.BYTES;
    }

    /** Files begin and end between two frames of the log, so no run lies across a border. */
    private void take(LogFrameHeader frame) throws IOException {
        byte[] events = new byte[frame.length() - LogFrameHeader.BYTES];
        pending.position(pending.position() + LogFrameHeader.BYTES).get(events);
        if (gate.admits(frame) && events.length > 0 && frame.firstSequence() >= file.first()) {
            writer.add(new KeptRewrite.Run(frame.firstSequence(), frame.count(), events), frame.timeNanos());
        }
    }

    private void requireIncomplete() throws IOException {
        if (pending.remaining() >= LogFrameHeader.BYTES) {
            int length = pending.getInt(pending.position());
            if (length <= pending.remaining() || length > SegmentScan.FRAME_BYTES_MAX) {
                throw new IOException("its event " + gate.nextSequence() + " is unreadable too");
            }
        }
    }
}
