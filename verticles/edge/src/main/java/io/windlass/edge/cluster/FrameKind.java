package io.windlass.edge.cluster;

import java.util.Optional;

/** The kinds of frames. */
enum FrameKind {
    /** The first frame from the connecting node: a {@link PeerHello}. */
    HELLO(0),
    /** Accepts a hello and completes the handshake. */
    WELCOME(1),
    /** Refuses a hello; the payload is the reason in UTF-8. */
    REFUSED(2),
    /**
     * Requests a {@link #PONG} with the same number; carries the sender's {@link PeerHello#data}
     * id.
     */
    PING(3),
    /** Answers a ping with the node's wall-clock time in nanoseconds since 1970 (u64). */
    PONG(4),
    /** From replica to replica; the number is the partition's. */
    MESSAGE(5),
    /** A request; its answer carries the same number. */
    REQUEST(6),
    /** The answer to a request. */
    ANSWER(7),
    /** Reports that the request with this number will not be answered. */
    NO_ANSWER(8);

    private static final FrameKind[] ALL = values();

    private final byte code;

    FrameKind(int code) {
        this.code = (byte) code;
    }

    /** Its number on the wire. */
    byte code() {
        return code;
    }

    /** The kind with a number; empty if this version has none. */
    static Optional<FrameKind> of(int code) {
        for (FrameKind kind : ALL) {
            if (kind.code == code) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }
}
