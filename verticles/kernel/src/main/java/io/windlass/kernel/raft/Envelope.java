package io.windlass.kernel.raft;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.util.Optional;

/**
 * The header of every message between members: kind u8, sender text, receiver text.
 *
 * @param kind the message type
 * @param sender the id of the member that sent it
 * @param receiver the id of the receiving member; empty for any member on the node
 */
record Envelope(Kind kind, String sender, String receiver) {
    /** The kinds of messages between members; numbers are never reused. */
    enum Kind {
        APPEND(1),
        APPENDED(2),
        REFUSED(3),
        VOTE(4),
        VOTED(5),
        PRE_VOTE(6),
        PRE_VOTED(7),
        ELECT(8),
        /** See {@link Founding}. */
        UNFOUNDED(9),
        PROMISED(10),
        FOUNDED(11),
        /** See {@link Confirmations}. */
        CONFIRM(12),
        CONFIRMED(13),
        /** See {@link Membership}. */
        JOIN(14),
        /** See {@link Clocks}. */
        TIME(15),
        /** See {@link Digests}. */
        DIGEST(16),
        /** See {@link Supply}. */
        EXPIRED(17),
        /** See {@link Fetcher}. */
        FETCH(18),
        FETCHED(19),
        /** See {@link Departure}. */
        REMOVED(20);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /** Whether the message belongs to the {@link Founding} protocol. */
        boolean isFounding() {
            return this == UNFOUNDED || this == PROMISED || this == FOUNDED;
        }

        private static Optional<Kind> of(int code) {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return Optional.of(kind);
                }
            }
            return Optional.empty();
        }
    }

    /** Starts a message with this envelope and capacity for {@code bytes} more. */
    Sink open(int bytes) {
        return new Sink(bytes + 128).u8(kind.code).text(sender).text(receiver);
    }

    /** Reads an envelope; empty for a kind that this version does not know. */
    static Optional<Envelope> read(Source source) {
        Optional<Kind> kind = Kind.of(source.u8());
        return kind.map(known -> new Envelope(known, source.text(), source.text()));
    }

    /**
     * Whether the message is for {@code member}, and not for an earlier incarnation on the same
     * node.
     */
    boolean isFor(String member) {
        return receiver.isEmpty() || receiver.equals(member);
    }
}
