package io.windlass.edge.cluster;

import io.vertx.core.internal.net.NetSocketInternal;
import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.PendingCalls;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * An outbound peer connection: sends messages and requests, and receives answers.
 *
 * <pre>
 *   opened --HELLO--> WELCOME --> greeted --PING, MESSAGE, REQUEST--> closed
 *                 \-- REFUSED, or nothing for a second ----------------^
 * </pre>
 *
 * <p>Used on the network's loop unless noted otherwise.
 */
final class Outgoing implements PeerSocket.End {
    /** A longer round trip is too imprecise for estimating the peer's clock offset. */
    private static final long TIME_NANOS_MAX = 200_000_000L;

    private final Owner owner;
    private final PeerSettings settings;
    private final PeerMeters meters;
    private final PeerSocket line;
    private final PendingCalls<Long, byte[]> calls = new PendingCalls<>(System::nanoTime);
    private final OwnData data;

    /** The inbound connection whose answers have travelled here; may be null. */
    private volatile PeerSocket answering;

    private boolean isGreeted;

    /** Receives the connection's lifecycle events. */
    interface Owner {
        /** Called when the handshake has succeeded. */
        void greeted(Outgoing connection);

        /** Reports the present time of the peer's system. */
        void clockShows(long epochNanos);

        /** Called after the connection has closed and all pending calls have failed. */
        void lost(String why);
    }

    /**
     * @param data the state of this node's data, sent in hellos and pings
     */
    Outgoing(NetSocketInternal socket, PeerSettings settings, PeerMeters meters, OwnData data, Owner owner) {
        this.owner = owner;
        this.data = data;
        this.settings = settings;
        this.meters = meters;
        this.line = new PeerSocket(socket, settings.bounds().waitingBytesMax(), this);
    }

    void open(String to) {
        line.open();
        line.sendFirst(
                Frame.of(FrameKind.HELLO, 0, PeerHello.of(settings, to, data).write()));
    }

    /** Sends a frame, or drops it if the queue is full. Any thread. */
    boolean send(Frame frame) {
        Invariant.hold(
                frame.payloadBytes() <= settings.bounds().messageBytesMax(),
                frame.kind() + " of " + frame.payloadBytes() + " bytes");
        boolean isTaken = line.send(frame);
        if (isTaken) {
            meters.sent(frame.bytes());
        } else {
            meters.dropped();
        }
        return isTaken;
    }

    /**
     * Sends the frame that {@code request} makes of a new number. Calls {@code onAnswer} once; on overload promptly,
     * with no answer. Any thread.
     */
    void call(LongFunction<Frame> request, Duration timeout, Consumer<Optional<byte[]>> onAnswer) {
        boolean isFull = calls.size() >= settings.bounds().callsMax();
        long number = calls.nextNumber();
        calls.add(number, timeout, onAnswer);
        // A call that races with a close is completed here or in closed(), never twice.
        if (isFull || !send(request.apply(number))) {
            line.execute(() -> calls.end(number, Optional.empty()));
        }
    }

    /** Sends the answer to a request that came over {@code inbound}; false if there is no room. Any thread. */
    boolean sendAnswer(Frame answer, PeerSocket inbound) {
        answering = inbound;
        return line.send(answer);
    }

    /** Takes an answer from either connection. */
    void answered(long number, byte[] payload) {
        calls.end(number, Optional.of(payload));
    }

    /**
     * Called on every tick: pings and expires calls, or closes a connection that has gone silent.
     */
    void turn(long nowNanos) {
        if (line.turn() > settings.bounds().silentTurnsMax()) {
            line.close(Reasons.SILENT);
        } else if (isGreeted) {
            byte[] own = data.cluster().getBytes(StandardCharsets.UTF_8);
            line.sendFirst(Frame.of(FrameKind.PING, nowNanos, own));
            calls.expire();
        }
    }

    void close() {
        line.close("this node is stopping");
    }

    @Override
    public void frame(FrameKind kind, long number, byte[] payload) {
        if (isGreeted) {
            answer(kind, number, payload);
        } else if (kind == FrameKind.WELCOME) {
            isGreeted = true;
            line.trust(settings.bounds().messageBytesMax());
            owner.greeted(this);
        } else if (kind == FrameKind.REFUSED) {
            line.close("it refuses this node: " + new String(payload, StandardCharsets.UTF_8));
        } else {
            line.close("it does not answer the handshake");
        }
    }

    @Override
    public void closed(String why) {
        if (answering != null) {
            // Answers may be lost, and their callers must not wait for them.
            answering.close(why);
        }
        calls.failAll();
        owner.lost(why);
    }

    private void answer(FrameKind kind, long number, byte[] payload) {
        meters.received(Frame.HEAD_BYTES + payload.length);
        switch (kind) {
            case PONG -> pong(System.nanoTime() - number, new Source(payload));
            case ANSWER -> answered(number, payload);
            case NO_ANSWER -> calls.end(number, Optional.empty());
            default -> line.close("it sends " + kind);
        }
    }

    private void pong(long roundTripNanos, Source time) {
        meters.returned(roundTripNanos);
        // 0.1.0 sends no time. It is refused for its hello, with advice, and not as a bug here.
        if (time.remaining() > 0 && roundTripNanos < TIME_NANOS_MAX) {
            owner.clockShows(time.u64() + roundTripNanos / 2);
        }
    }
}
