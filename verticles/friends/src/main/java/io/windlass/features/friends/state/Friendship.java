package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.SampledRow;
import java.time.Duration;

/**
 * Two friends and how they see each other.
 *
 * <p>The first user's partition decides all changes; the second user's partition keeps a copy.
 *
 * <pre>
 *   word  0-1   hash of tenant and id of the first
 *         2-3   hash of tenant and id of the second
 *         4     bits 0-7 precision of the first, 8-15 of the second, 16-23 {@link State}, 24-31 {@link Link}
 *         5     when it ends, in nanoseconds since 1970; {@link Long#MAX_VALUE} for never
 *         6     when it was decided, in nanoseconds since 1970: a newer copy replaces an older one
 *         7     both ids, see {@link Pair}, in the byte store
 * </pre>
 *
 * @param first the key of the user with the lower id
 * @param second the key of the other user
 * @param firstShown the precision with which the second user sees the first
 * @param secondShown the precision with which the first user sees the second
 * @param pair the reference to both ids in the byte store
 */
public record Friendship(
        Id128 first,
        Id128 second,
        Precision firstShown,
        Precision secondShown,
        State state,
        long endNanos,
        long decidedNanos,
        long pair,
        Link link) {
    /** All friendships of a partition's users. */
    public static final RowType<Friendship> ROWS = new Layout();

    private static final StoredCodes<Precision> PRECISIONS = StoredCodes.of(Precision.class);
    private static final StoredCodes<State> STATES = StoredCodes.of(State.class);
    private static final StoredCodes<Link> LINKS = StoredCodes.of(Link.class);

    /** The lifetime of a tombstone, which must outlast any copy in flight. */
    public static final long KEPT_NANOS = Duration.ofMinutes(1).toNanos();

    private static final int BYTE = 0xFF;

    /** The progress of copying a friendship between its two partitions. */
    public enum State implements StoredCode {
        /** Decided here; the copy is not confirmed yet. */
        TO_TELL(0),
        /** Decided here; the copy is confirmed. */
        TOLD(1),
        /** The copy in the second user's partition. */
        COPY(2),
        /** Ended here; the second user's partition has not confirmed that yet. */
        END_TO_TELL(3),
        /** Ended. The row remains as a tombstone until no stale copy can arrive. */
        ENDED(4);

        private final int code;

        State(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }

        /** Whether the row is no tombstone. */
        public boolean isFriendship() {
            return this != END_TO_TELL && this != ENDED;
        }

        /** Whether a copy still has to be sent. */
        public boolean isToTell() {
            return this == TO_TELL || this == END_TO_TELL;
        }
    }

    public Key key() {
        return Key.of(first, second);
    }

    /**
     * The next deadline: the expiry in the deciding partition, or the removal of a tombstone in
     * either partition.
     */
    public long wakeNanos() {
        return switch (state) {
            case TO_TELL, TOLD -> endNanos;
            case ENDED -> decidedNanos + KEPT_NANOS;
            case COPY, END_TO_TELL -> Long.MAX_VALUE;
        };
    }

    /** Whether {@code other} has the same precisions and expiry. */
    public boolean isLike(Friendship other) {
        return firstShown == other.firstShown && secondShown == other.secondShown && endNanos == other.endNanos;
    }

    /** Whether {@code other} is the same friendship and differs only in bookkeeping. */
    public boolean isSeenLike(Friendship other) {
        return key().equals(other.key())
                && isLike(other)
                && link == other.link
                && state.isFriendship() == other.state.isFriendship();
    }

    /** Returns a copy that ended at {@code nowNanos}. */
    public Friendship ended(State newState, long nowNanos) {
        return new Friendship(first, second, firstShown, secondShown, newState, endNanos, nowNanos, pair, Link.FRIENDS);
    }

    /** Returns a copy, decided at {@code nowNanos}, in which one user is hidden. */
    public Friendship hiding(boolean isFirst, long nowNanos) {
        return new Friendship(
                first,
                second,
                isFirst ? Precision.OFF : firstShown,
                isFirst ? secondShown : Precision.OFF,
                State.TO_TELL,
                endNanos,
                nowNanos,
                pair,
                link);
    }

    /** Returns a copy with {@code reference} pointing to the stored ids. */
    public Friendship withPair(long reference) {
        return new Friendship(first, second, firstShown, secondShown, state, endNanos, decidedNanos, reference, link);
    }

    /** Returns a copy in {@code newState}. */
    public Friendship with(State newState) {
        return new Friendship(first, second, firstShown, secondShown, newState, endNanos, decidedNanos, pair, link);
    }

    /** The link, which is {@link Link#NONE} in a tombstone. */
    public Link standing() {
        return state.isFriendship() ? link : Link.NONE;
    }

    public Precision shown(boolean isFirst) {
        return isFirst ? firstShown : secondShown;
    }

    private static final class Layout implements RowType<Friendship> {
        @Override
        public String name() {
            return "friendships";
        }

        @Override
        public SampledRow sampled(Friendship row, ByteStore texts) {
            byte[] ids = texts.get(row.pair);
            return new SampledRow(Pair.read(ids), ids.length);
        }

        @Override
        public int keyWords() {
            return 4;
        }

        @Override
        public int words() {
            return 8;
        }

        @Override
        public void write(Friendship row, long[] words, int at) {
            words[at] = row.first.high();
            words[at + 1] = row.first.low();
            words[at + 2] = row.second.high();
            words[at + 3] = row.second.low();
            words[at + 4] = row.firstShown.code()
                    | row.secondShown.code() << 8
                    | row.state.code() << 16
                    | row.link.code() << 24;
            words[at + 5] = row.endNanos;
            words[at + 6] = row.decidedNanos;
            words[at + 7] = row.pair;
        }

        @Override
        public Friendship read(long[] words, int at) {
            int codes = (int) words[at + 4];
            return new Friendship(
                    new Id128(words[at], words[at + 1]),
                    new Id128(words[at + 2], words[at + 3]),
                    PRECISIONS.get(codes & BYTE),
                    PRECISIONS.get(codes >> 8 & BYTE),
                    STATES.get(codes >> 16 & BYTE),
                    words[at + 5],
                    words[at + 6],
                    words[at + 7],
                    LINKS.get(codes >> 24 & BYTE));
        }
    }
}
