package io.windlass.kernel.log;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Writes one of the {@link KeptFiles} from runs of events, in the order of their sequences. */
final class KeptWriter {
    private static final byte[] NOTHING = {};

    private final byte[] header;
    private final KeptRewrite.Output output;
    private long next;
    private long bytes;

    /** Prepares the file {@code name}, which begins at the sequence {@code first}. */
    KeptWriter(int partition, long name, long first, KeptRewrite.Output output) {
        this.header = SegmentHeader.encode(partition, name);
        this.output = output;
        this.next = first;
    }

    /** Adds a run. The events between the last run and this one count as dropped. */
    void add(KeptRewrite.Run run, long timeNanos) throws IOException {
        dropUntil(run.firstSequence());
        write(run, timeNanos);
    }

    void dropUntil(long sequence) throws IOException {
        while (next < sequence) {
            int count = (int) Math.min(Integer.MAX_VALUE, sequence - next);
            write(new KeptRewrite.Run(next, count, NOTHING), 0);
        }
    }

    /** The size of the file so far. */
    long bytes() {
        return bytes;
    }

    /** The frames belong to no Raft log, so they have neither a term nor an index. */
    private void write(KeptRewrite.Run run, long timeNanos) throws IOException {
        if (bytes == 0) {
            write(ByteBuffer.wrap(header));
        }
        int length = LogFrameHeader.lengthFor(run.events().length);
        ByteBuffer frame = ByteBuffer.allocate(length);
        new LogFrameHeader(length, LogFrameHeader.Kind.EVENTS, 0, 0, run.count(), 0, run.firstSequence(), timeNanos, 0)
                .write(frame, run.events());
        write(frame.flip());
        next = run.firstSequence() + run.count();
    }

    private void write(ByteBuffer piece) throws IOException {
        bytes += piece.remaining();
        output.append(piece);
    }
}
