package io.windlass.kernel.signal;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.time.Duration;
import java.util.function.Function;

/**
 * The desk side of the signal streams (lines) between one desk and the views of all partitions.
 *
 * <pre>
 *   desk   1 joins, positions   2 positions   3 (empty, each second)   1 joins ... (a new line)
 *   view                    1 positions            2 (empty)       AGAIN
 * </pre>
 *
 * <p>Batches are numbered. After a lost batch or a leader change, the desk starts a new line and
 * registers all its clients again. Used on the desk's event loop.
 */
public final class DeskLines {
    private static final long BEAT_NANOS = Duration.ofSeconds(1).toNanos();

    private Line[] lines;
    private final Sender sender;
    private final SignalDesk desk;
    private boolean hasNews;

    /** Sends a batch to the view of a partition; delivery is not guaranteed. */
    @FunctionalInterface
    public interface Sender {
        /** Sends {@code batch} without blocking. */
        void send(int partition, SignalBatch batch);
    }

    private static final class Line {
        private final Sink sink = new Sink(0);
        private int line;
        private int sent;
        private int received;
        private boolean isUsed;
        private long sentNanos;
    }

    /**
     * Creates the desk and its lines.
     *
     * @param partitions the number of partitions
     * @param start the first line number; must differ for each start of the node
     * @param maker creates the desk
     */
    public DeskLines(int partitions, int start, Sender sender, Function<Outbox<Integer>, SignalDesk> maker) {
        this.lines = lines(partitions, start);
        this.sender = sender;
        this.desk = maker.apply(this::to);
    }

    /** The desk. */
    public SignalDesk desk() {
        return desk;
    }

    /** Receives a batch from a partition's view. */
    public void take(int partition, SignalBatch batch, long nowNanos) {
        Line line = lines[partition];
        if (batch.line() != line.line) {
            return;
        }
        if (batch.number() == line.received + 1) {
            line.received++;
            desk.take(partition, new Source(batch.signals()), nowNanos);
        } else {
            line.line++;
            line.sent = 0;
            line.received = 0;
            line.sink.clear();
            desk.changed(partition, nowNanos);
        }
    }

    /** Calls {@link SignalDesk#flush}, returns its result, and sends the signals for partitions. */
    public boolean flush(long nowNanos) {
        boolean hasMore = desk.flush(nowNanos);
        send(nowNanos);
        return hasMore;
    }

    /** Sends pending signals to partitions only; clients wait for the next {@link #flush}. */
    public void send(long nowNanos) {
        if (hasNews) {
            hasNews = false;
            for (int i = 0; i < lines.length; i++) {
                if (lines[i].sink.length() > 0) {
                    send(i, nowNanos);
                }
            }
        }
    }

    /** Runs periodic work and sends heartbeats. Called several times a second. */
    public void turn(long nowNanos) {
        desk.turn(nowNanos);
        send(nowNanos);
        for (int i = 0; i < lines.length; i++) {
            if (lines[i].isUsed && nowNanos - lines[i].sentNanos >= BEAT_NANOS) {
                send(i, nowNanos);
            }
        }
    }

    private Sink to(int partition) {
        hasNews = true;
        lines[partition].isUsed = true;
        return lines[partition].sink;
    }

    private void send(int partition, long nowNanos) {
        Line line = lines[partition];
        byte[] signals = line.sink.toBytes();
        line.sink.clear();
        line.sent++;
        line.sentNanos = nowNanos;
        sender.send(partition, new SignalBatch(line.line, line.sent, signals));
    }

    /** Begins new lines to the partitions of a group that has split. They get what a new leader gets. */
    public void split(int partitions, long nowNanos) {
        lines = lines(partitions, lines[0].line);
        desk.split(partitions);
        for (int i = 0; i < partitions; i++) {
            desk.changed(i, nowNanos);
        }
    }

    private static Line[] lines(int partitions, int start) {
        Line[] all = new Line[partitions];
        for (int i = 0; i < partitions; i++) {
            all[i] = new Line();
            all[i].line = start;
        }
        return all;
    }
}
