package io.windlass.perf.bench.load;

/**
 * A node's counters at one moment.
 *
 * @param bytes the bytes written to the log
 * @param events the events in the log
 * @param frames the frames synced
 */
public record Meters(double bytes, double events, double frames) {

    public static Meters of(Subject subject) {
        return new Meters(
                subject.meter("windlass_log_bytes_total"),
                subject.meter("windlass_events_total"),
                subject.meter("windlass_frame_commit_seconds_count"));
    }

    /** The difference from an earlier moment. */
    public Meters since(Meters before) {
        return new Meters(bytes - before.bytes, events - before.events, frames - before.frames);
    }

    public double bytesPerEvent() {
        return bytes / Math.max(1, events);
    }

    public double eventsPerFrame() {
        return events / Math.max(1, frames);
    }
}
