package io.windlass.perf.bench.load;

import java.util.function.ToDoubleFunction;

/**
 * The sums of the nodes' counters at one moment. Every replica counts the first two, and only leaders the others, so a
 * quotient stays within its pair. It is NaN if the nodes have counted nothing.
 *
 * @param bytes the bytes written to the logs
 * @param stored the events in the logs
 * @param decided the events that leaders have committed
 * @param frames the frames of those
 * @param allocated the bytes that the nodes have allocated on their heaps
 */
public record Meters(double bytes, double stored, double decided, double frames, double allocated) {
    public static Meters of(Subject subject) {
        ToDoubleFunction<String> sum = subject.meters();
        return new Meters(
                sum.applyAsDouble("windlass_log_bytes_total"),
                sum.applyAsDouble("windlass_position"),
                sum.applyAsDouble("windlass_events_total"),
                sum.applyAsDouble("windlass_frame_commit_seconds_count"),
                // The counter rises only at a collection.
                sum.applyAsDouble("jvm_gc_memory_allocated_bytes_total")
                        + sum.applyAsDouble("jvm_memory_used_bytes{area=\"heap\",id=\"G1 Eden Space\"}"));
    }

    /** The difference from an earlier moment. */
    public Meters since(Meters before) {
        return new Meters(
                bytes - before.bytes,
                stored - before.stored,
                decided - before.decided,
                frames - before.frames,
                allocated - before.allocated);
    }

    public double bytesPerEvent() {
        return stored > 0 ? bytes / stored : Double.NaN;
    }

    public double eventsPerFrame() {
        return frames > 0 ? decided / frames : Double.NaN;
    }

    public double allocatedPerEvent() {
        return decided > 0 ? allocated / decided : Double.NaN;
    }
}
