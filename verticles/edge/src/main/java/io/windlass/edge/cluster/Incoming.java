package io.windlass.edge.cluster;

import io.vertx.core.internal.net.NetSocketInternal;
import io.windlass.base.wire.Sink;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An inbound peer connection: receives messages and requests, and sends answers. Accepts nothing
 * before a valid hello.
 *
 * <p>Used on the network's loop.
 */
final class Incoming implements PeerSocket.End {
    private static final Logger LOG = LoggerFactory.getLogger(Incoming.class);

    /** Larger answers would hold up Raft messages. */
    private static final int RIDING_BYTES_MAX = 16 << 10;

    private final PeerSettings settings;
    private final MessageDispatcher arrivals;
    private final Owner owner;
    private final PeerSocket line;
    private final Optional<X509Certificate> shown;
    private Optional<Peer> from = Optional.empty();
    private long turns;

    /** Receives the connection's lifecycle events. */
    interface Owner {
        /** The reason why a node that has said hello is refused; empty if it is accepted. */
        Optional<String> refusal(PeerHello hello, Optional<X509Certificate> shown);

        /** Called when a hello is accepted; returns the peer that sent it. */
        Peer welcome(Incoming connection, PeerHello hello);

        /** Called when the connection has closed. */
        void gone(Incoming connection, String why);
    }

    Incoming(NetSocketInternal socket, PeerSettings settings, MessageDispatcher arrivals, Owner owner) {
        this.settings = settings;
        this.arrivals = arrivals;
        this.owner = owner;
        this.shown = NameCheck.shown(socket);
        this.line = new PeerSocket(socket, settings.bounds().waitingBytesMax(), this);
    }

    void open() {
        line.open();
    }

    /** The remote node; empty before its hello. */
    Optional<Peer> from() {
        return from;
    }

    /** Called on every tick; closes the connection on an idle or handshake timeout. */
    void turn() {
        turns++;
        if (line.turn() > settings.bounds().silentTurnsMax()) {
            line.close(Reasons.SILENT);
        } else if (from.isEmpty() && turns > settings.bounds().silentTurnsMax()) {
            line.close("it sends no handshake");
        }
    }

    void close(String why) {
        line.close(why);
    }

    @Override
    public void frame(FrameKind kind, long number, byte[] payload) {
        if (from.isEmpty()) {
            hello(kind, payload);
            return;
        }
        Peer peer = from.get();
        peer.meters().received(Frame.HEAD_BYTES + payload.length);
        switch (kind) {
            case PING -> ping(peer, number, payload);
            case MESSAGE -> arrivals.message(peer.name(), (int) number, payload);
            case REQUEST -> serve(peer, number, payload);
            case ANSWER -> peer.connection().ifPresent(own -> own.answered(number, payload));
            default -> line.close("it sends " + kind);
        }
    }

    @Override
    public void closed(String why) {
        owner.gone(this, why);
    }

    private void hello(FrameKind kind, byte[] payload) {
        Optional<PeerHello> hello = kind == FrameKind.HELLO ? PeerHello.read(payload) : Optional.empty();
        if (hello.isEmpty()) {
            line.close("it sends no handshake");
            return;
        }
        Optional<String> refusal = owner.refusal(hello.get(), shown);
        if (refusal.isPresent()) {
            byte[] why = refusal.get().getBytes(StandardCharsets.UTF_8);
            line.end(Frame.of(FrameKind.REFUSED, 0, why), refusal.get());
            return;
        }
        line.trust(settings.bounds().messageBytesMax());
        from = Optional.of(owner.welcome(this, hello.get()));
        line.sendFirst(Frame.of(FrameKind.WELCOME, 0));
    }

    private void ping(Peer peer, long number, byte[] data) {
        byte[] time = new Sink(Long.BYTES).u64(ClockSkewLog.nowNanos()).toBytes();
        line.sendFirst(Frame.of(FrameKind.PONG, number, time));
        if (!peer.hasData(new String(data, StandardCharsets.UTF_8))) {
            line.close("it has data of another cluster");
        }
    }

    private void serve(Peer peer, long number, byte[] request) {
        boolean isServed = arrivals.request(
                peer.name(), request, answer -> answer(peer, Frame.of(FrameKind.ANSWER, number, answer)));
        if (!isServed) {
            answer(peer, Frame.of(FrameKind.NO_ANSWER, number));
        }
    }

    /** Any thread. */
    private void answer(Peer peer, Frame answer) {
        if (answer.payloadBytes() > settings.bounds().messageBytesMax()) {
            LOG.error("an answer for node {} has {} bytes", peer.name(), answer.payloadBytes());
            answer(peer, Frame.of(FrameKind.NO_ANSWER, answer.number()));
        } else if (rides(peer, answer) || line.send(answer)) {
            peer.meters().sent(answer.bytes());
        } else {
            // Close, so that the caller does not wait for the dropped answer.
            peer.meters().dropped();
            line.execute(() -> line.close("it does not read its responses"));
        }
    }

    /**
     * Sends a small answer over this node's own connection, in one write with the requests and Raft messages of the
     * turn: the reply to a run of steps then travels with its verdicts.
     */
    private boolean rides(Peer peer, Frame answer) {
        return answer.kind() == FrameKind.ANSWER
                && answer.payloadBytes() <= RIDING_BYTES_MAX
                && !line.isClosed()
                && peer.connection().filter(own -> own.sendAnswer(answer, line)).isPresent();
    }
}
