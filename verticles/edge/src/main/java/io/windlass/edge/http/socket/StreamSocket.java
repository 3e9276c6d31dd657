package io.windlass.edge.http.socket;

import io.vertx.core.Vertx;
import io.windlass.edge.http.connection.TextSocket;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.answer.Document;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One WebSocket: many requests in flight, answered as they are done, in any order.
 *
 * <p>Reading pauses while too many requests are in flight or the write queue is full; the socket is
 * closed if its client stops reading. A client that only subscribes is read on, so that its pings are answered. Used on
 * the connection's loop.
 */
final class StreamSocket implements Subscriptions.Outlet {
    private static final long NO_TIMER = -1;
    private static final int LOOKS = 10;

    /** TCP shows the progress of a slow subscriber only in large steps, so it gets so many times the patience. */
    private static final int SUBSCRIBER_FACTOR = 8;

    /** Beyond this many requests of all its sockets, a turn of the event loop would take longer than clients wait. */
    private static final int ALL_MAX = 8_192;

    /** The requests that a socket may have in flight even then. */
    private static final int SHARE = 16;

    private final TextSocket socket;
    private final StreamService service;
    private final StreamLimits limits;
    private final AtomicInteger allInFlight;
    private final Vertx vertx;
    private final Queue<Runnable> awaitingRoom = new ArrayDeque<>();
    private int inFlight;
    private boolean isPaused;
    private boolean hasAskedBehind;
    private long slowTimer = NO_TIMER;

    StreamSocket(TextSocket socket, StreamService service, StreamLimits limits, AtomicInteger allInFlight) {
        this.allInFlight = allInFlight;
        this.socket = socket;
        this.service = service;
        this.limits = limits;
        this.vertx = Vertx.currentContext().owner();
    }

    void begin() {
        socket.begin(this::drained, () -> {
            stopTimer();
            service.end();
        });
        socket.whenFlooded(this::applyBackPressure);
        socket.read(limits.messageBytes(), this::message);
    }

    private void message(byte[] bytes) {
        if (!JsonReader.isUtf8(bytes)) {
            socket.close(TextSocket.CloseCode.NOT_UTF8, "a message must be UTF-8");
            return;
        }
        inFlight++;
        hasAskedBehind = true;
        allInFlight.incrementAndGet();
        applyBackPressure();
        service.serve(bytes, this, this::answer);
    }

    private void answer(StreamAnswer answer) {
        inFlight--;
        allInFlight.decrementAndGet();
        if (!answer.equals(StreamAnswer.NONE)) {
            socket.send(text(answer));
            socket.flush();
        }
        applyBackPressure();
    }

    @Override
    public void send(Document message) {
        socket.send(JsonWriter.write(message).getBytes());
        socket.flush();
        applyBackPressure();
    }

    @Override
    public void send(byte[] head, byte[] tail) {
        socket.send(head, tail);
    }

    @Override
    public void flush(Runnable then) {
        socket.flush();
        awaitingRoom.add(then);
        drained();
    }

    private void drained() {
        while (!socket.isFull() && !awaitingRoom.isEmpty()) {
            awaitingRoom.remove().run();
        }
        applyBackPressure();
    }

    private static byte[] text(StreamAnswer answer) {
        try {
            return JsonWriter.write(answer).getBytes();
        } catch (RuntimeException | Error exception) {
            InternalErrors.HTTP.add(exception);
            return JsonWriter.write(StreamAnswer.failed(answer.id())).getBytes();
        }
    }

    /** Pauses or resumes reading, and starts or stops the slow-client timer. */
    private void applyBackPressure() {
        if (socket.isClosed()) {
            return;
        }
        boolean isFull = socket.isFull();
        if (isFull && slowTimer == NO_TIMER) {
            slowTimer = vertx.setPeriodic(limits.slow().toMillis() / LOOKS, timer -> closeIfStalled());
        } else if (!isFull) {
            stopTimer();
        }
        hasAskedBehind &= isFull || inFlight > 0;
        boolean pauses = (isFull && hasAskedBehind)
                || socket.isFlooded()
                || inFlight >= limits.requests()
                || (inFlight >= SHARE && allInFlight.get() >= ALL_MAX);
        if (pauses && !isPaused) {
            isPaused = true;
            socket.pause();
        } else if (!pauses && isPaused) {
            isPaused = false;
            socket.resume();
        }
    }

    private void closeIfStalled() {
        if (socket.stalledNanos(System.nanoTime()) >= limits.slow().toNanos() * (isPaused ? 1 : SUBSCRIBER_FACTOR)) {
            socket.abort(TextSocket.CloseCode.POLICY, "slow-reader");
        }
    }

    private void stopTimer() {
        if (slowTimer != NO_TIMER) {
            vertx.cancelTimer(slowTimer);
            slowTimer = NO_TIMER;
        }
    }
}
