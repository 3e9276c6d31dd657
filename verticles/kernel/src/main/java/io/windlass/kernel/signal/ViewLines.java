package io.windlass.kernel.signal;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The view side of the signal streams to all desks, see {@link DeskLines}. Used on the partition's
 * loop.
 */
public final class ViewLines {
    /** The time after which a silent desk is considered gone. */
    private static final long SILENT_NANOS = Duration.ofSeconds(10).toNanos();

    private static final byte[] NOTHING = {};

    private final SignalView view;
    private final Sender sender;
    private final Map<DeskAddress, Line> lines = new HashMap<>();

    /** A scratch buffer for signals to unknown desks, which are discarded. */
    private final Sink lost = new Sink(0);

    /** Sends a batch to a desk; delivery is not guaranteed. */
    @FunctionalInterface
    public interface Sender {
        /** Sends {@code batch} without blocking. */
        void send(DeskAddress desk, SignalBatch batch);
    }

    private static final class Line {
        private final Sink sink = new Sink(0);
        private final int line;
        private int sent;
        private int received;
        private long heardNanos;

        Line(int line) {
            this.line = line;
        }
    }

    /** Wraps {@code view}, initially with no desks. */
    public ViewLines(SignalView view, Sender sender) {
        this.view = view;
        this.sender = sender;
    }

    /** Receives a batch from a desk. An empty batch is a heartbeat and is answered immediately. */
    public void take(DeskAddress desk, SignalBatch batch, long nowNanos) {
        Line line = lines.get(desk);
        if (line == null || line.line != batch.line()) {
            // A late batch of an old line only causes a harmless request for a new line.
            forget(desk);
            line = new Line(batch.line());
            lines.put(desk, line);
        }
        if (batch.number() != line.received + 1) {
            forget(desk);
            sender.send(desk, new SignalBatch(batch.line(), SignalBatch.AGAIN, NOTHING));
            return;
        }
        line.received++;
        line.heardNanos = nowNanos;
        view.take(desk, new Source(batch.signals()), nowNanos, this::to);
        if (batch.signals().length == 0) {
            send(desk, line);
        }
    }

    /** Sends pending signals to desks. */
    public void flush() {
        lines.forEach((desk, line) -> {
            if (line.sink.length() > 0) {
                send(desk, line);
            }
        });
    }

    /** Runs periodic work and drops silent desks. Called several times a second. */
    public void turn(long nowNanos) {
        view.turn(nowNanos, this::to);
        flush();
        lines.entrySet().removeIf(entry -> {
            boolean isGone = nowNanos - entry.getValue().heardNanos > SILENT_NANOS;
            if (isGone) {
                view.forget(entry.getKey());
            }
            return isGone;
        });
    }

    /** Called when this node stops leading the partition. */
    public void end() {
        view.end();
    }

    private void forget(DeskAddress desk) {
        if (lines.remove(desk) != null) {
            view.forget(desk);
        }
    }

    private Sink to(DeskAddress desk) {
        Line line = lines.get(desk);
        if (line != null) {
            return line.sink;
        }
        lost.clear();
        return lost;
    }

    private void send(DeskAddress desk, Line line) {
        byte[] signals = line.sink.toBytes();
        line.sink.clear();
        line.sent++;
        sender.send(desk, new SignalBatch(line.line, line.sent, signals));
    }
}
