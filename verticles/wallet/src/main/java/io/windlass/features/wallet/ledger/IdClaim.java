package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import java.util.stream.IntStream;

/**
 * A pointer from an id to the request that has taken it. An id counts in the partition of its
 * payer; a request that is decided elsewhere, or under another payer, leaves a claim there. A claim
 * is a row among the decided ids, so every rule finds the id used.
 *
 * <p>The claim of an ancestor would let both its children decide the id. So it only leads on to a further claim, which
 * the first request after the split takes for its own partition.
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
        IdClaim last = last(state);
        return state.lookUpRow(last.scope, id)
                .filter(row -> row.bodyHash() == fingerprint(partition))
                .isPresent();
    }

    /** This claim in the scope that counts: behind those that name an ancestor of its partition. */
    IdClaim last(Wallets state) {
        Id128 last = scope;
        for (int generation = 0; generation < Lineage.generation(partition); generation++) {
            long ancestor = fingerprint(Lineage.in(generation, partition));
            if (state.lookUpRow(last, id)
                    .filter(row -> row.bodyHash() == ancestor)
                    .isPresent()) {
                last = new Id128(last.high(), last.low() ^ Hashes.mix(generation + 1L));
            }
        }
        return last.equals(scope) ? this : new IdClaim(last, id, owner, partition);
    }

    /** The indexes of the partitions that may have the outcome; {@code first} is the number of the lowest one. */
    public IntStream deciders(int first) {
        return Lineage.descendants(partition, Lineage.generation(first)).map(one -> one - first);
    }

    /** The sequence at which another request has taken the id, or 0. */
    public long rival(Wallets state) {
        return isKept(state) || state.lookUp(last(state).scope, id) == 0 ? 0 : state.sequenceOf(scope, id);
    }

    DecidedId row(Moment moment) {
        return new DecidedId(scope, id, moment.sequence(), fingerprint(partition));
    }

    private long fingerprint(int decider) {
        return Hashes.mix(Hashes.mix(owner.high() + decider) ^ owner.low());
    }
}
