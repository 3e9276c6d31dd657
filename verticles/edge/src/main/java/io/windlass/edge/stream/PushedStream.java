package io.windlass.edge.stream;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.PushedEvent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * One stream while it is pushed. It has two buffers: the stream thread fills one while the connection writes the
 * other. When both are in use, its cut stays behind. Only the public methods are for other threads.
 */
public final class PushedStream<S> {
    /** A stream gives its buffers up after this time without a write. */
    static final long IDLE_NANOS = 1_000_000_000;

    /** A stream that has caught up repeats its position after this time. */
    public static final long POSITION_NANOS = 10_000_000_000L;

    /** Buffers of this size are covered by the connection's share of memory. */
    private static final int SMALL_BYTES = 14 << 10;

    private static final int LARGE_BYTES = 512 << 10;
    private static final int LARGE_CAPACITY = LARGE_BYTES + SMALL_BYTES;
    private static final byte[] ID = ascii("id: ");
    private static final byte[] DATA = ascii("\ndata: {");
    private static final byte[] CUT = ascii("\"cut\":\"");

    private final EventFilter<S> filter;
    private final StreamCut cut;
    private final Receiver receiver;
    private final Framing framing;
    private final MemoryPool memory;
    private final Driver thread;
    private Sink filling = new Sink(0);
    private Sink sent = new Sink(0);
    private long sentNanos;
    private long positionNanos = System.nanoTime();
    private boolean isLarge;
    private boolean isInRound;
    private boolean awaitsTurn;
    private boolean isFallingBack;
    private volatile boolean isFull;
    private volatile boolean isAwaited;
    private volatile boolean isWriting;
    private volatile boolean hasEnded;

    /** The forms of a row. */
    public enum Framing {
        /** A server-sent event; a position is an {@code id} without {@code data}. */
        EVENTS,
        /**
         * A u32 length, and the JSON after the first brace. A position has the cut as its only member, and the inverted
         * length.
         */
        MESSAGES,
        /** A line of JSON. */
        LINES
    }

    /** The thread that fills a stream. */
    interface Driver {
        /** Asks for another round. */
        void wake();

        /** Asks for a round without lingering. */
        void hurry();
    }

    /** The connection of a stream. Called on the thread that fills it. */
    public interface Receiver {
        Framing framing();

        /** Takes rows, which stay valid until it calls {@link PushedStream#written}. */
        void rows(Sink rows);

        /** Ends the push after all rows are written: the events after {@code cut} have to be read from the log. */
        void behind(String cut);
    }

    PushedStream(EventFilter<S> filter, StreamCut cut, Receiver receiver, MemoryPool memory, Driver thread) {
        this.filter = filter;
        this.cut = cut;
        this.receiver = receiver;
        this.framing = receiver.framing();
        this.memory = memory;
        this.thread = thread;
    }

    /** Reports that the connection is ready for more rows. */
    public void written() {
        isWriting = false;
        if (isFull || isAwaited) {
            thread.hurry();
        } else {
            thread.wake();
        }
    }

    /** Reports that the client has gone. */
    public void end() {
        hasEnded = true;
        thread.wake();
    }

    /** Its cut, give or take the rows that are being added. */
    public String reached() {
        return cut.text();
    }

    boolean hasRoom() {
        return isInRound;
    }

    EventFilter<S> filter() {
        return filter;
    }

    StreamCut cut() {
        return cut;
    }

    /** Returns whether it takes events in this round, from tails that begin after {@code starts}. */
    boolean beginRound(long[] starts) {
        isFallingBack |= !cut.reaches(starts);
        isInRound = !isFallingBack && !isFull && !hasEnded;
        return isInRound;
    }

    void fallBack() {
        isFallingBack = true;
        isInRound = false;
    }

    /** Takes all of its rows of an event, or none. */
    void offer(PushedEvent<S> event, int tail, RenderedRows rendered) {
        long sequence = event.moment().sequence();
        if (!isInRound || sequence <= cut.sequence(tail)) {
            return;
        }
        List<PushedEvent.Row> rows = event.rows(filter);
        for (int i = 0; i < rows.size(); i++) {
            rendered.render(rows.get(i));
        }
        cut.advance(tail, sequence);
        for (int i = 0; i < rows.size(); i++) {
            append(rows.get(i), tail, (i + 1) % rows.size(), rendered);
        }
        if (filling.length() >= (isLarge ? LARGE_BYTES : SMALL_BYTES) && !enlarge()) {
            isFull = true;
            isInRound = false;
        }
    }

    private void append(PushedEvent.Row row, int tail, int count, RenderedRows rendered) {
        int start = filling.length();
        if (framing == Framing.EVENTS) {
            cut.write(filling.raw(ID), tail, count);
            int end = filling.length();
            filling.raw(DATA).raw(CUT).raw(filling.array(), start + ID.length, end);
            rendered.copy(row, filling.u8('"').u8(','));
            filling.u8('\n').u8('\n');
        } else if (framing == Framing.LINES) {
            cut.write(filling.u8('{').raw(CUT), tail, count);
            rendered.copy(row, filling.u8('"').u8(','));
            filling.u8('\n');
        } else {
            cut.write(filling.u32(0).raw(CUT), tail, count);
            rendered.copy(row, filling.u8('"').u8(','));
            filling.u32At(start, filling.length() - start - Integer.BYTES);
        }
    }

    private void appendPosition() {
        int start = filling.length();
        if (framing == Framing.EVENTS) {
            cut.write(filling.raw(ID), 0, 0);
            filling.u8('\n').u8('\n');
        } else {
            cut.write(filling.u32(0).raw(CUT), 0, 0);
            filling.u8('"').u8('}').u32At(start, ~(filling.length() - start - Integer.BYTES));
        }
    }

    boolean isLarge() {
        return isLarge;
    }

    /** Writes in the middle of a round. With a buffer that is half full, it waits for the write before. */
    void makeRoom(long deadlineNanos) {
        isAwaited = isInRound && filling.length() > LARGE_BYTES / 2;
        while (isAwaited && isWriting && System.nanoTime() - deadlineNanos < 0) {
            LockSupport.parkNanos(deadlineNanos - System.nanoTime());
        }
        isAwaited = false;
        if (!isWriting && filling.length() > LARGE_BYTES / 4) {
            write(System.nanoTime());
        }
    }

    private boolean enlarge() {
        if (isLarge || !memory.tryAcquire(2L * LARGE_CAPACITY)) {
            return false;
        }
        isLarge = true;
        filling = new Sink(LARGE_CAPACITY).raw(filling.array(), 0, filling.length());
        sent = new Sink(LARGE_CAPACITY);
        return true;
    }

    /**
     * Passes the events up to {@code reached} and writes; returns true if it has few rows and needs a turn.
     *
     * @param isCurrent whether no further event is committed
     */
    boolean endRound(long[] reached, boolean isCurrent, long now) {
        for (int tail = 0; isInRound && tail < reached.length; tail++) {
            cut.advance(tail, reached[tail]);
        }
        if (isCurrent && isInRound && now - positionNanos >= 0) {
            positionNanos = now + POSITION_NANOS;
            appendPosition();
        }
        if (isWriting) {
            return false;
        }
        if (filling.length() >= SMALL_BYTES / 2) {
            write(now);
        } else if (filling.length() > 0 && !awaitsTurn) {
            awaitsTurn = true;
            return true;
        } else if (filling.length() == 0 && sent.length() > 0 && now - sentNanos >= IDLE_NANOS) {
            release();
        }
        return false;
    }

    void takeTurn(long now) {
        awaitsTurn = false;
        if (!isWriting && filling.length() > 0) {
            write(now);
        }
    }

    private void write(long now) {
        Sink rows = filling;
        filling = sent;
        filling.clear();
        sent = rows;
        sentNanos = now;
        isWriting = true;
        if (isFull) {
            isFull = false;
            thread.hurry();
        }
        receiver.rows(rows);
    }

    /** Ends the push and returns true if the client has gone, or has all rows before it falls back. */
    boolean finish() {
        if (!hasEnded && !(isFallingBack && !isWriting && filling.length() == 0)) {
            return false;
        }
        release();
        if (!hasEnded) {
            receiver.behind(cut.text());
        }
        return true;
    }

    private void release() {
        if (isLarge) {
            memory.release(2L * LARGE_CAPACITY);
        }
        isLarge = false;
        filling = new Sink(0);
        sent = new Sink(0);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
