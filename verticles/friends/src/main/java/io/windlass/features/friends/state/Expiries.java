package io.windlass.features.friends.state;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Tenant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The expiries that the two users of a friendship have set. Each hides only its own user.
 *
 * @param isCopy whether this partition leaves the timer to that of the first user
 */
public record Expiries(Users users, @Tenant int tenant, Sides sides, boolean isCopy) {
    static final RecordTable<Users, Expiries> ROWS = RecordTable.of("friendship-expiries", Users.class, Expiries.class);

    /** The keys of the first and the second user. */
    public record Users(Id128 first, Id128 second) {
        static Users of(Pair pair) {
            return new Users(pair.firstKey(), pair.secondKey());
        }
    }

    /** Each in nanoseconds since 1970, or {@link Long#MAX_VALUE} for never. */
    public record Sides(Optional<Long> first, Optional<Long> second) {
        public static final Sides NONE = new Sides(Optional.empty(), Optional.empty());

        /** The expiry that this user has set. */
        public Optional<Long> own(boolean isFirst) {
            return isFirst ? first : second;
        }

        /**
         * The time until which this user is shown, in a friendship that ends at {@code endNanos}.
         */
        public long until(boolean isFirst, long endNanos) {
            return Math.min(own(isFirst).orElse(endNanos), endNanos);
        }

        public Sides with(boolean isFirst, Optional<Long> nanos) {
            return isFirst ? new Sides(nanos, second) : new Sides(first, nanos);
        }

        /** The later expiry; empty if neither user has set one. */
        public Optional<Long> last() {
            return Stream.concat(first.stream(), second.stream()).max(Long::compare);
        }

        /** The earlier expiry; {@link Long#MAX_VALUE} for never. */
        public long early() {
            return Math.min(first.orElse(Long.MAX_VALUE), second.orElse(Long.MAX_VALUE));
        }
    }

    long wakeNanos() {
        return isCopy ? Long.MAX_VALUE : sides.early();
    }

    /** Says which expiries of a lasting friendship a key has set, and so may postpone. */
    public record OfKey(Pair pair, boolean first, boolean second) {
        static final RecordTable<Pair, OfKey> ROWS =
                RecordTable.of("friendship-expiries-of-keys", Pair.class, OfKey.class);

        public boolean has(boolean isFirst) {
            return isFirst ? first : second;
        }

        public OfKey with(boolean isFirst, boolean isSet) {
            return isFirst ? new OfKey(pair, isSet, second) : new OfKey(pair, first, isSet);
        }
    }

    /** A row that only events of format 5 write, and no rule reads. It leaves with its friendship. */
    public record Postponed(Pair pair, boolean isByFirst) {
        static final RecordTable<Pair, Postponed> ROWS =
                RecordTable.of("friendship-postponements", Pair.class, Postponed.class);
    }
}
