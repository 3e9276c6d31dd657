package io.windlass.kernel.log;

/**
 * Lets the valid frames of a log through, the same ones on every replica: events decided in the
 * term that committed them, continuing the sequence, and gaps that lead forward. All other frames are void.
 */
public final class FrameGate {
    private long nextSequence;

    /** Creates a gate that expects {@code nextSequence} next. */
    public FrameGate(long nextSequence) {
        this.nextSequence = nextSequence;
    }

    /** The sequence of the next event. */
    public long nextSequence() {
        return nextSequence;
    }

    /** Whether the next committed frame is valid. If so, advances past its events. */
    public boolean admits(LogFrameHeader frame) {
        if (frame.kind() == LogFrameHeader.Kind.GAP && frame.firstSequence() > nextSequence) {
            nextSequence = frame.firstSequence();
            return true;
        }
        if (frame.kind() != LogFrameHeader.Kind.EVENTS
                || frame.decidedTerm() != frame.term()
                || frame.firstSequence() != nextSequence) {
            return false;
        }
        nextSequence += frame.count();
        return true;
    }
}
