package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.RefusedCredentials;
import io.windlass.edge.request.Gate;
import java.util.Map;
import java.util.Optional;

/**
 * The protocol state of one client connection.
 *
 * <pre>
 *   opened --HELLO--> greeted --requests, answers--> ended
 *      \----anything else-----------------------------^
 * </pre>
 *
 * <p>Used on the connection's event loop.
 */
final class Session implements FrameSplitter.Receiver {
    private static final int CREDIT_FRAME_BYTES = FrameHeader.BYTES + Integer.BYTES;

    private final Line line;
    private final Callers callers;
    private final Desks desks;
    private final Map<Integer, PackedHandler<?>> packed;
    private final int credit;
    private final Allowance allowance;
    private final BinaryMeters meters;
    private final boolean isInCluster;
    private Optional<Caller> greeted = Optional.empty();
    private boolean asksForLeaders;
    private Optional<Moved> lastSentLeaders = Optional.empty();

    /** The output side of the connection. */
    interface Line {
        /** Sends complete frames and takes ownership of the buffer. */
        void send(ByteBuf frames);

        /** Sends an ERROR frame and closes the connection. */
        void end(Breach why);

        /** Whether nothing more is sent. */
        boolean hasEnded();

        /** The address of the client. */
        String address();

        /** Closes the connection without an ERROR frame. */
        void end();
    }

    /** The request handlers: one for each kind of packed frame, and one for calls. */
    record Desks(Map<Integer, PackedHandler<?>> packed, CallDesk calls) {}

    Session(Line line, SharedBinary shared, Desks desks, int credit) {
        this.line = line;
        this.callers = shared.callers();
        this.meters = shared.meters();
        this.desks = desks;
        this.packed = desks.packed();
        this.isInCluster = shared.leaders().isPresent();
        this.credit = Allowance.share(credit, shared.connections().count());
        this.allowance = new Allowance(this.credit);
    }

    /** Whether the HELLO handshake has succeeded. */
    boolean isGreeted() {
        return greeted.isPresent();
    }

    /** The reason to end the connection, if its key has expired or was deleted. */
    Optional<Breach> ended() {
        return greeted.filter(caller -> !caller.isValid()).flatMap(this::dismiss);
    }

    /** A key that is only in doubt gets a plain close, after which a client tries another node. */
    private Optional<Breach> dismiss(Caller caller) {
        if (caller.isInForce()) {
            line.end();
            return Optional.empty();
        }
        return breach(ProtocolError.UNAUTHORIZED, Gate.ENDED.detail());
    }

    /** The number of requests without an answer. */
    int inFlight() {
        return allowance.inFlight();
    }

    /** Sends the partition leaders if the client subscribed to them and they have changed. */
    void tell(Moved leaders) {
        if (asksForLeaders && !lastSentLeaders.equals(Optional.of(leaders))) {
            lastSentLeaders = Optional.of(leaders);
            ByteBuf frame = PooledByteBufAllocator.DEFAULT.directBuffer();
            FrameWriter.write(frame, leaders, 0, greeted.orElseThrow().tenant());
            line.send(frame);
        }
    }

    @Override
    public void frame(FrameHeader header, ByteBuf payload) {
        Optional<Breach> breach = greeted.isEmpty() ? hello(header, payload) : request(greeted.get(), header, payload);
        breach.ifPresent(line::end);
    }

    @Override
    public void broken(Breach why) {
        line.end(why);
    }

    private Optional<Breach> hello(FrameHeader header, ByteBuf payload) {
        if (header.type() != FrameType.HELLO) {
            return breach(ProtocolError.HELLO_EXPECTED, "the first frame must be HELLO");
        }
        if (header.tenant() != 0) {
            return breach(ProtocolError.WRONG_TENANT, "the tenant must be 0 in HELLO");
        }
        Optional<Hello> hello = Hello.read(payload);
        if (hello.isEmpty()) {
            return malformed(header);
        }
        Optional<Caller> caller = callers.ofKey(hello.get().key());
        if (caller.isEmpty() && !callers.isReady()) {
            // The key may be on the log; a client tries again after a plain close.
            line.end();
            return Optional.empty();
        }
        if (caller.isEmpty()) {
            callers.refused().add(RefusedCredentials.Port.BINARY, line.address());
            return breach(ProtocolError.UNAUTHORIZED, "send a key of this node in HELLO");
        }
        greeted = caller;
        asksForLeaders = (hello.get().features() & bit(FrameType.MOVED)) != 0;
        meters.came(header.type(), 0);
        long startNanos = System.nanoTime();
        ByteBuf reply = PooledByteBufAllocator.DEFAULT.directBuffer();
        FrameWriter.write(
                reply, reply(caller.get()), header.correlation(), caller.get().tenant());
        line.send(reply);
        meters.answered(header.type(), startNanos);
        return Optional.empty();
    }

    private HelloReply reply(Caller caller) {
        long features = bit(FrameType.GO_AWAY);
        features |= bit(FrameType.CALL) | bit(FrameType.CALL_REPLY);
        features |= bit(FrameType.CREDIT) | bit(FrameType.ERROR);
        features |= isInCluster ? bit(FrameType.MOVED) : 0;
        for (Map.Entry<Integer, PackedHandler<?>> handler : packed.entrySet()) {
            if (handler.getValue().admits(caller)) {
                FrameType type = FrameType.of(handler.getKey()).orElseThrow();
                features |= bit(type) | bit(PackedHandler.reply(type));
                features |= bit(FrameType.RESOLVE) | bit(FrameType.RESOLVE_REPLY);
            }
        }
        return new HelloReply(
                features,
                credit,
                BinarySettings.PAYLOAD_BYTES_MAX,
                Math.min(credit, BinarySettings.ITEMS_MAX),
                caller.tenant());
    }

    private static long bit(FrameType type) {
        return 1L << type.number();
    }

    private Optional<Breach> request(Caller caller, FrameHeader header, ByteBuf payload) {
        if (!caller.isValid()) {
            return dismiss(caller);
        }
        if (header.tenant() != caller.tenant()) {
            return breach(
                    ProtocolError.WRONG_TENANT,
                    "the tenant of the key is " + Integer.toUnsignedString(caller.tenant()));
        }
        return switch (header.type()) {
            case TRANSFERS, SCORES -> packed(caller, header, payload);
            case CALL -> call(caller, header, payload);
            case RESOLVE -> resolve(caller, header, payload);
            case HELLO -> breach(ProtocolError.HELLO_EXPECTED, "HELLO may be sent only once");
            case ERROR -> {
                line.end();
                yield Optional.empty();
            }
            default -> breach(ProtocolError.UNKNOWN_TYPE, "a node does not accept " + header.type());
        };
    }

    private Optional<Breach> packed(Caller caller, FrameHeader header, ByteBuf payload) {
        PackedHandler<?> handler = packed.get(header.type().number());
        if (handler == null) {
            return breach(ProtocolError.UNKNOWN_TYPE, "this node does not accept " + header.type());
        }
        int cost = Math.max(1, header.itemCount());
        Optional<Breach> breach = checkItemCount(header.itemCount())
                .or(() -> checkScope(caller, handler))
                .or(() -> take(cost));
        if (breach.isPresent()) {
            return breach;
        }
        Pending pending = pending(header, cost);
        boolean isWellFormed = handler.serve(
                caller, ByteBufUtil.getBytes(payload), line::hasEnded, results -> answer(results, pending));
        return isWellFormed ? Optional.empty() : malformed(header);
    }

    private Optional<Breach> resolve(Caller caller, FrameHeader header, ByteBuf payload) {
        Optional<Resolve> read = Resolve.read(payload);
        if (read.isEmpty() || !packed.containsKey(read.get().frames())) {
            return malformed(header);
        }
        Resolve resolve = read.get();
        PackedHandler<?> handler = packed.get(resolve.frames());
        Optional<Breach> breach = checkItemCount(resolve.names().size())
                .or(() -> checkScope(caller, handler))
                .or(() -> take(1));
        if (breach.isEmpty()) {
            Pending pending = pending(header, 1);
            handler.resolve(caller, resolve.names(), reply -> answer(reply, pending));
        }
        return breach;
    }

    private Optional<Breach> call(Caller caller, FrameHeader header, ByteBuf payload) {
        Optional<Call> call = Call.read(payload);
        if (call.isEmpty()) {
            return malformed(header);
        }
        Optional<Breach> breach = take(1);
        if (breach.isEmpty()) {
            Pending pending = pending(header, 1);
            desks.calls().serve(caller, call.get(), line::hasEnded, reply -> answer(reply, pending));
        }
        return breach;
    }

    private static Optional<Breach> checkItemCount(int items) {
        return items > BinarySettings.ITEMS_MAX
                ? breach(ProtocolError.TOO_MANY_ITEMS, items + " items, " + BinarySettings.ITEMS_MAX + " are allowed")
                : Optional.empty();
    }

    private static Optional<Breach> checkScope(Caller caller, PackedHandler<?> handler) {
        return handler.admits(caller) ? Optional.empty() : breach(ProtocolError.UNAUTHORIZED, handler.refusal(caller));
    }

    private Optional<Breach> take(int cost) {
        return allowance.take(cost)
                ? Optional.empty()
                : breach(ProtocolError.CREDIT_EXCEEDED, "the client has sent more than its credit allows");
    }

    /** An accepted request with its credit cost and arrival time. */
    private record Pending(FrameHeader header, int cost, long nanos) {}

    private Pending pending(FrameHeader header, int cost) {
        meters.came(header.type(), header.itemCount());
        return new Pending(header, cost, System.nanoTime());
    }

    private void answer(byte[] items, Pending pending) {
        FrameHeader request = pending.header;
        FrameType type = PackedHandler.reply(request.type());
        int bytes = FrameHeader.BYTES + items.length + CREDIT_FRAME_BYTES;
        ByteBuf answer = PooledByteBufAllocator.DEFAULT.directBuffer(bytes);
        answer.writeZero(FrameHeader.BYTES).writeBytes(items);
        int count = items.length / type.itemBytes();
        new FrameHeader(type, items.length, count, request.correlation(), request.tenant()).write(answer, 0);
        sendWithCredit(answer, pending);
    }

    private void answer(Payload payload, Pending pending) {
        ByteBuf answer = PooledByteBufAllocator.DEFAULT.directBuffer();
        FrameHeader request = pending.header;
        FrameWriter.write(answer, payload, request.correlation(), request.tenant());
        sendWithCredit(answer, pending);
    }

    private void sendWithCredit(ByteBuf answer, Pending pending) {
        int more = allowance.answered(pending.cost);
        if (more > 0) {
            FrameWriter.write(answer, new Credit(more), 0, pending.header.tenant());
        }
        line.send(answer);
        meters.answered(pending.header.type(), pending.nanos);
    }

    private static Optional<Breach> malformed(FrameHeader header) {
        return breach(ProtocolError.MALFORMED_PAYLOAD, "the payload is not laid out like " + header.type());
    }

    private static Optional<Breach> breach(ProtocolError error, String detail) {
        return Optional.of(new Breach(error, detail));
    }
}
