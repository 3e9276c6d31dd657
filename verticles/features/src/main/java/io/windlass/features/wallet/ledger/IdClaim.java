package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;

/**
 * A pointer from an id to the request that has taken it. An id counts in the partition of its
 * payer; a request that is decided elsewhere, or under another payer, leaves a claim there. A claim
 * is a row among the decided ids, so every rule finds the id used.
 *
 * @param scope the name hash of the payer, or a {@link Scope} derived from it
 * @param owner the scope under which the outcome is stored
 * @param partition the number of the partition that stores the outcome
 */
public record IdClaim(Id128 scope, Id128 id, Id128 owner, int partition) {
    /** The further namespaces of an account. Their masks are part of the stored layout. */
    public enum Scope {
        /** The ids of its captures, which count for their holds. */
        CAPTURES(1),
        /** The ids that captures of several of its holds have. */
        AMBIGUOUS_CAPTURES(2),
        /** The groups whose lowest payer it is; the first claim here wins a race between them. */
        GROUPS(3),
        /** Marks a striped account all of whose ids were claimed. */
        COMPLETE(4),
        /** Of a hold: the ids of the groups that capture it. */
        CAPTURING_GROUPS(5);

        private final long mask;

        Scope(long mask) {
            this.mask = mask;
        }

        /** This namespace of the account {@code name}. */
        public Id128 of(Id128 name) {
            return new Id128(name.high() ^ Hashes.mix(mask), name.low());
        }
    }

    /** The mark of a striped account that was opened when the cluster already wrote claims. */
    public static IdClaim complete(Id128 name) {
        return new IdClaim(Scope.COMPLETE.of(name), name, name, 0);
    }

    /** Prefetches the row; required before looking it up. */
    public long need(Wallets state) {
        return state.needId(scope, id);
    }

    /** Whether this claim is stored. */
    public boolean isKept(Wallets state) {
        return state.decided(scope, id)
                .filter(row -> row.bodyHash() == fingerprint())
                .isPresent();
    }

    /** The sequence at which another request has taken the id, or 0. */
    public long rival(Wallets state) {
        return isKept(state) ? 0 : state.sequenceOf(scope, id);
    }

    DecidedId row(Moment moment) {
        return new DecidedId(scope, id, moment.sequence(), fingerprint());
    }

    private long fingerprint() {
        return Hashes.mix(Hashes.mix(owner.high() + partition) ^ owner.low());
    }
}
