package io.windlass.kernel.raft.messages;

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
public record Envelope(Kind kind, String sender, String receiver) {
    /** The kinds of messages between members; numbers are never reused. */
    public enum Kind {
        APPEND(1),
        APPENDED(2),
        REFUSED(3),
        VOTE(4),
        VOTED(5),
        PRE_VOTE(6),
        PRE_VOTED(7),
        ELECT(8),
        /** See {@code Founding}. */
        UNFOUNDED(9),
        PROMISED(10),
        FOUNDED(11),
        /** See {@code Confirmations}. */
        CONFIRM(12),
        CONFIRMED(13),
        /** See {@code Membership}. */
        JOIN(14),
        /** See {@code Clocks}. */
        TIME(15),
        /** See {@code Digests}. */
        DIGEST(16),
        /** See {@code Supply}. */
        EXPIRED(17),
        /** See {@code Fetcher}. */
        FETCH(18),
        FETCHED(19),
        /** See {@code Departure}. */
        REMOVED(20),
        /** See {@code Supply}. */
        ACKNOWLEDGED(24);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /** Whether the message belongs to the {@code Founding} protocol. */
        public boolean isFounding() {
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
    public Sink open(int bytes) {
        return new Sink(bytes + 128).u8(kind.code).text(sender).text(receiver);
    }

    /** Reads an envelope; empty for a kind that this version does not know. */
    public static Optional<Envelope> read(Source source) {
        Optional<Kind> kind = Kind.of(source.u8());
        return kind.map(known -> new Envelope(known, source.text(), source.text()));
    }

    /**
     * Whether the message is for {@code member}, and not for an earlier incarnation on the same
     * node.
     */
    public boolean isFor(String member) {
        return receiver.isEmpty() || receiver.equals(member);
    }
}
