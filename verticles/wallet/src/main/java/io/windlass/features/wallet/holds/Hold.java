package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;

/**
 * Money reserved for a later payment. The row exists while an amount remains.
 *
 * @param id of the hold
 * @param terms the original request
 * @param expiresAtNanos when the rest is released, or {@link #NEVER}
 * @param captured the amount captured so far, minor units
 * @param remaining the amount that can still be captured
 * @param partition the receiver's partition, or {@link Leg#HERE} if it is the payer's
 */
public record Hold(Id id, Terms terms, long expiresAtNanos, long captured, long remaining, int partition) {
    public static final RecordTable<Id, Hold> ROWS = RecordTable.of("holds", Id.class, Hold.class);

    /** The expiry time of a hold that never expires. */
    static final long NEVER = Long.MAX_VALUE;

    private static final long NANOS = 1_000_000_000;
    private static final int ID_BYTES = 32;

    /**
     * Identifies a hold.
     *
     * @param account the name hash of the payer's account
     * @param hold its id
     */
    public record Id(Id128 account, Id128 hold) {
        public static Id of(int tenant, String account, CommandId hold) {
            return new Id(Wallets.name(tenant, account), hold.value());
        }

        /** The place of a hold in lists: 31 bits of its account, then 32 of its id. */
        public long order() {
            return first(account) | Hashes.mix(hold.high() ^ Hashes.mix(hold.low())) >>> Integer.SIZE;
        }

        /** The lowest {@link #order} of an account's holds. */
        public static long first(Id128 account) {
            return account.high() >>> 33 << Integer.SIZE;
        }

        /** The id of this hold's branch in the receiver's partition. */
        OpenGroup.Id group() {
            return new OpenGroup.Id(account, hold);
        }

        /**
         * The deduplication scope of capture and void ids. As an id within that scope it marks the
         * end of the hold, so clients may not use it.
         */
        public Id128 scope() {
            return Hashes.sha256Of128(
                    new Sink(ID_BYTES).u128(account).u128(hold).toBytes());
        }
    }

    /**
     * The terms of a hold.
     *
     * @param tenant the owning tenant
     * @param holdId the client-chosen id
     * @param from the payer's account
     * @param to the receiver; empty if a capture names it
     * @param amount minor units
     * @param currency number of the currency
     */
    public record Terms(int tenant, CommandId holdId, String from, String to, long amount, int currency) {}

    /** The state of a hold. */
    public enum Status implements StoredCode {
        /** An amount remains to be captured. */
        @Code(1)
        HELD,
        /** Fully captured, or ended by a final capture. */
        @Code(2)
        CAPTURED,
        /** The client released the remainder. */
        @Code(3)
        VOIDED,
        /** The hold expired. */
        @Code(4)
        EXPIRED,
        /** The hold was refused. */
        @Code(5)
        REJECTED,
        /** The receiver's partition has not answered. */
        @Code(6)
        PENDING;

        @Override
        public String word() {
            return name();
        }
    }

    /**
     * Creates a hold that expires {@code seconds} after {@code moment}, or never if {@code seconds}
     * is 0.
     */
    static Hold of(Transfer order, long seconds, Moment moment) {
        return new Hold(
                new Id(order.from().name(), order.id().value()),
                new Terms(
                        order.tenant(),
                        order.id(),
                        order.from().text(),
                        order.to().text(),
                        order.amount(),
                        order.currency()),
                seconds == 0 ? NEVER : moment.timeNanos() + seconds * NANOS,
                0,
                order.amount(),
                Leg.HERE);
    }

    /** Returns a copy whose receiver is in {@code newPartition}. */
    Hold in(int newPartition) {
        return new Hold(id, terms, expiresAtNanos, captured, remaining, newPartition);
    }

    /** Returns the hold as it was before any capture or release. */
    public Hold asPlaced() {
        return new Hold(id, terms, expiresAtNanos, 0, terms.amount, partition);
    }

    boolean isAcross() {
        return partition != Leg.HERE;
    }

    boolean hasReceiver() {
        return !terms.to.isEmpty();
    }

    /** Whether {@code moment} is at or after the expiry time. */
    boolean isOver(Moment moment) {
        return moment.timeNanos() >= expiresAtNanos;
    }

    /** Returns a copy after capturing {@code paid} and releasing {@code released}. */
    Hold less(long paid, long released) {
        return new Hold(id, terms, expiresAtNanos, captured + paid, remaining - paid - released, partition);
    }

    /** Whether its payer is frozen together with its holds. */
    boolean isFrozen(Wallets state) {
        return state.view(id.account, state.debited())
                && state.debited().state().stops(Direction.ALL);
    }
}
