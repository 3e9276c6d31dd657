package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Vertx;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The other end of a client's connections: frames as a node would send them, by a test's word. Used
 * on one event loop.
 */
public final class ScriptedNode implements AutoCloseable {
    /** The name of an account that is not there. */
    public static final String MISSING = "missing";

    private static final int ACCOUNT_NOT_FOUND = 1040;
    private static final int PAYLOAD_BYTES_MAX = 1 << 20;
    private static final int CURRENCY = 840;
    private static final int SCALE = 2;

    private final NetServer server;
    private final long credit;
    private final List<Talk> talks = new ArrayList<>();
    private final List<List<String>> questions = new ArrayList<>();
    private Consumer<Transfers> script = transfers -> transfers.answer(0);
    private boolean isHostile;
    private boolean ignoresCalls;
    private int calls;

    /** A node that grants {@code credit} at first, and answers every command with success. */
    public ScriptedNode(Vertx vertx, long credit) {
        this.credit = credit;
        this.server = vertx.createNetServer().connectHandler(this::take);
        server.listen(0, "127.0.0.1").await();
    }

    /** A frame of transfers that came. */
    public record Transfers(Talk talk, long correlation, List<UUID> ids) {
        /** Answers all of them with one code. */
        public void answer(int code) {
            answer(index -> code);
        }

        /** Answers that none of them has an outcome yet. */
        public void answerPending() {
            talk.send(
                    new TransfersReply(IntStream.range(0, ids.size())
                            .mapToObj(i -> new TransferResult(i, 0, TransferResult.PENDING, i + 1, 1, 0, 0, 1))
                            .toList()),
                    correlation);
        }

        /** Answers each with its code, the last one first: the order is free. */
        public void answer(IntUnaryOperator code) {
            List<TransferResult> results = new ArrayList<>();
            for (int i = ids.size() - 1; i >= 0; i--) {
                results.add(new TransferResult(i, code.applyAsInt(i), 0, i + 1, 1, 0, 0, 1));
            }
            talk.send(new TransfersReply(results), correlation);
        }
    }

    /** One connection. */
    public final class Talk implements FrameSplitter.Receiver {
        private final NetSocket socket;
        private final FrameSplitter splitter = new FrameSplitter(PAYLOAD_BYTES_MAX, this);
        private final List<String> lastWords = new ArrayList<>();
        private String greeting = "";
        private boolean isClosed;

        private Talk(NetSocket socket) {
            this.socket = socket;
            socket.handler(data -> splitter.feed(((BufferInternal) data).getByteBuf()));
            socket.closeHandler(closed -> isClosed = true);
        }

        /** Gives the client more credit. */
        public void credit(long more) {
            send(new Credit(more), 0);
        }

        /** Wants nothing new on this connection. */
        public void goAway() {
            send(new GoAway(1_000), 0);
        }

        /** Says that a node of this machine leads everything. */
        public void moved(long epoch, int port) {
            send(new Moved(epoch, List.of(new Moved.Place(0, 4_095, port, "127.0.0.1"))), 0);
        }

        /** Says that one node leads the lowest quarter of the slots, and another the rest. */
        public void moved(long epoch, int lowPort, int highPort) {
            Moved.Place low = new Moved.Place(0, 1_023, lowPort, "127.0.0.1");
            send(new Moved(epoch, List.of(low, new Moved.Place(1_024, 4_095, highPort, "127.0.0.1"))), 0);
        }

        /** Ends the connection without a word. */
        public void cut() {
            socket.close();
        }

        /** Sends bytes that are not a frame. */
        public void babble() {
            socket.write("HTTP/1.1 400 Bad Request\r\n\r\n");
        }

        /** The way in which the client has said who it is. */
        public String greeting() {
            return greeting;
        }

        /** Whether the connection is closed. */
        public boolean isClosed() {
            return isClosed;
        }

        /** The words of the client before it went. */
        public List<String> lastWords() {
            return lastWords;
        }

        @Override
        public void frame(FrameHeader header, ByteBuf payload) {
            switch (header.type()) {
                case HELLO -> greet(Hello.read(payload).orElseThrow());
                case CALL -> echo(Call.read(payload).orElseThrow(), header.correlation());
                case RESOLVE -> resolve(Resolve.read(payload).orElseThrow(), header.correlation());
                case TRANSFERS -> script.accept(transfers(header, payload));
                case ERROR ->
                    lastWords.add(Breach.read(payload).orElseThrow().error().name());
                default -> throw new AssertionError("a client sent " + header.type());
            }
        }

        @Override
        public void broken(Breach why) {
            throw new AssertionError("a client sent bad bytes: " + why);
        }

        private void greet(Hello hello) {
            greeting = hello.agent() + " with the key " + hello.key();
            if (isHostile) {
                send(new Breach(ProtocolError.UNSUPPORTED_VERSION, "not today"), 0);
            } else {
                send(new HelloReply(-1, credit, PAYLOAD_BYTES_MAX, 8_192, 0), 0);
            }
        }

        private void echo(Call call, long correlation) {
            calls++;
            if (ignoresCalls) {
                return;
            }
            ByteBuf body = Unpooled.copiedBuffer(call.body());
            send(new CallReply(200, CallReply.REPLAYED, 3, "1:" + call.endpoint(), body), correlation);
        }

        private void resolve(Resolve question, long correlation) {
            questions.add(question.names());
            List<ResolveReply.Handle> handles = question.names().stream()
                    .map(name -> name.equals(MISSING)
                            ? new ResolveReply.Handle(0, ACCOUNT_NOT_FOUND)
                            : new ResolveReply.Handle(name.hashCode(), SCALE << 16 | CURRENCY))
                    .toList();
            send(new ResolveReply(handles), correlation);
        }

        private Transfers transfers(FrameHeader header, ByteBuf payload) {
            List<UUID> ids = io.windlass.edge.binary.Transfers.read(payload).orElseThrow().commands().stream()
                    .map(command -> new UUID(
                            command.id().getMostSignificantBits(), command.id().getLeastSignificantBits()))
                    .toList();
            return new Transfers(this, header.correlation(), ids);
        }

        private void send(Payload payload, long correlation) {
            ByteBuf frame = Unpooled.buffer();
            FrameWriter.write(frame, payload, correlation, 0);
            socket.write(BufferInternal.buffer(frame));
        }
    }

    /** Replaces the handler of transfers. */
    public void onTransfers(Consumer<Transfers> newScript) {
        script = newScript;
    }

    /** Refuses all further handshakes. */
    public void turnHostile() {
        isHostile = true;
    }

    /** Answers no call any more. */
    public void ignoreCalls() {
        ignoresCalls = true;
    }

    /** The number of calls that have come. */
    public int calls() {
        return calls;
    }

    /** The address that it listens on. */
    public int port() {
        return server.actualPort();
    }

    /** Every connection that there was, oldest first. */
    public List<Talk> talks() {
        return talks;
    }

    /** The names of every question for handles. */
    public List<List<String>> questions() {
        return questions;
    }

    @Override
    public void close() {
        server.close().await();
    }

    private void take(NetSocket socket) {
        talks.add(new Talk(socket));
    }
}
