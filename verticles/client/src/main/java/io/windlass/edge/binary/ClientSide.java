package io.windlass.edge.binary;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The client's side of one connection: writes the frames that clients send, and reads those that
 * nodes send. Used on one event loop.
 */
public final class ClientSide {
    /** The largest payload accepted from a node. */
    private static final int PAYLOAD_BYTES_MAX = 16 << 20;

    /** The bit mask of all frame types. */
    private static final long FEATURES = Arrays.stream(FrameType.values())
            .mapToLong(type -> 1L << type.number())
            .sum();

    private final Receiver receiver;
    private final FrameSplitter splitter;
    private int tenant;

    /** The kinds of named object that frames refer to by handle. */
    public enum Named {
        /** Accounts, for TRANSFERS frames. */
        ACCOUNTS(FrameType.TRANSFERS),
        /** Leaderboards, for SCORES frames. */
        LEADERBOARDS(FrameType.SCORES);

        private final FrameType frames;

        Named(FrameType frames) {
            this.frames = frames;
        }
    }

    /** Receives the node's frames; the bytes are valid during the call only. */
    public interface Receiver {
        /** The handshake is complete; requests may be sent. */
        void greeted(HelloReply terms);

        /** The answer to a call. */
        void called(long correlation, CallReply reply);

        /** The results of a frame of commands. */
        void transferred(long correlation, PackedReplies replies);

        /** The handles of names. */
        void resolved(long correlation, List<ResolveReply.Handle> handles);

        /** The node has granted {@code more} credit. */
        void credited(long more);

        /** The node will close the connection in {@code millis} milliseconds. */
        void goingAway(long millis);

        /** Partition leaders have changed. */
        void moved(Moved leaders);

        /** The node has sent an ERROR frame, which ends the connection. */
        void refused(String why);

        /** The node has violated the protocol. Send {@code lastWord}, then close the connection. */
        void broken(String why, LastWord lastWord);
    }

    /** An ERROR frame of the client. */
    @FunctionalInterface
    public interface LastWord {
        /** Appends the frame to {@code target}. */
        void write(ByteBuf target);
    }

    /** Creates the codec for a new connection. */
    public ClientSide(Receiver receiver) {
        this.receiver = receiver;
        this.splitter = new FrameSplitter(PAYLOAD_BYTES_MAX, new Reader());
    }

    /** Consumes bytes from the node. The caller keeps ownership of {@code chunk}. */
    public void feed(ByteBuf chunk) {
        splitter.feed(chunk);
    }

    /** The connection has ended. */
    public void end() {
        splitter.end();
    }

    /** Appends the HELLO frame; {@code key} is empty if the client has none. */
    public void hello(ByteBuf target, String key, String agent) {
        FrameWriter.write(target, new Hello(FEATURES, key, agent), 0, 0);
    }

    /** Appends a request to an endpoint. */
    public void call(ByteBuf target, long correlation, int endpoint, ByteBuf body) {
        FrameWriter.write(target, new Call(endpoint, body), correlation, tenant);
    }

    /** Appends a request to resolve {@code names} to handles. */
    public void resolve(ByteBuf target, long correlation, Named kind, List<String> names) {
        FrameWriter.write(target, new Resolve(kind.frames.number(), names), correlation, tenant);
    }

    /** Completes the header of {@code frame} and returns its bytes for the caller to send. */
    public ByteBuf commands(long correlation, PackedFrame frame) {
        return frame.sealed(correlation, tenant);
    }

    /** Decodes frames from the splitter and passes them to the receiver. */
    private final class Reader implements FrameSplitter.Receiver {
        @Override
        public void frame(FrameHeader header, ByteBuf payload) {
            if (!isRead(header, payload)) {
                splitter.end();
                broken(new Breach(ProtocolError.MALFORMED_PAYLOAD, "a bad " + header.type()));
            }
        }

        @Override
        public void broken(Breach why) {
            receiver.broken(why.error() + ": " + why.detail(), target -> FrameWriter.write(target, why, 0, 0));
        }
    }

    private boolean isRead(FrameHeader header, ByteBuf payload) {
        long correlation = header.correlation();
        return switch (header.type()) {
            case HELLO_REPLY -> isGiven(HelloReply.read(payload), this::greet);
            case CALL_REPLY -> isGiven(CallReply.read(payload), reply -> receiver.called(correlation, reply));
            case TRANSFERS_REPLY, SCORES_REPLY -> {
                receiver.transferred(correlation, new PackedReplies(payload));
                yield true;
            }
            case RESOLVE_REPLY ->
                isGiven(ResolveReply.read(payload), reply -> receiver.resolved(correlation, reply.handles()));
            case CREDIT -> isGiven(Credit.read(payload), credit -> receiver.credited(credit.more()));
            case GO_AWAY -> isGiven(GoAway.read(payload), away -> receiver.goingAway(away.millis()));
            case MOVED -> isGiven(Moved.read(payload), receiver::moved);
            case ERROR -> isGiven(Breach.read(payload), why -> receiver.refused(why.error() + ": " + why.detail()));
            default -> false;
        };
    }

    private void greet(HelloReply reply) {
        tenant = reply.tenant();
        receiver.greeted(reply);
    }

    private static <T> boolean isGiven(Optional<T> payload, Consumer<T> receiver) {
        payload.ifPresent(receiver);
        return payload.isPresent();
    }
}
