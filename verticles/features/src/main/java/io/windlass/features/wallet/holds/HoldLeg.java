package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;
import io.windlass.kernel.rule.CommandId;
import java.math.BigDecimal;

/**
 * A leg of a {@link HoldGroup}.
 *
 * <pre>
 *   index u8 | op u8 | from | to | amount u64 | currency u16 | hold 16, text | seconds u64
 *   | part text | final u8                                      an account: text | partition u32
 * </pre>
 *
 * @param index its place in the group, from 0
 * @param from the payer
 * @param to the receiver; without an account if the request names none
 * @param amount minor units; 0 for a void, and for a capture until its hold has been read
 * @param currency number of the currency; 0 if the amount is
 * @param terms the fields that concern the hold
 */
public record HoldLeg(
        int index, Op op, Side from, Side to, long amount, int currency, Terms terms) {
    private static final StoredCodes<Op> OPS = StoredCodes.of(Op.class);

    /** The kinds of leg. */
    public enum Op implements StoredCode {
        /** Moves money. */
        TRANSFER(1),
        /** Places a hold. */
        HOLD(2),
        /** Pays from a hold. */
        CAPTURE(3),
        /** Releases the remainder of a hold. */
        VOID(4);

        private final int code;

        Op(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    /**
     * An account of a leg.
     *
     * @param partition its number; {@link Leg#HERE} if the whole group is in one partition
     */
    public record Side(String account, int partition) {}

    /**
     * The fields of a leg that concern its hold.
     *
     * @param seconds the lifetime of a new hold, or 0 for no expiry
     * @param part the amount of a capture as decimal text; empty for the whole remainder
     * @param isFinal whether a capture releases the remainder
     */
    public record Terms(CommandId holdId, long seconds, String part, boolean isFinal) {
        /** The terms of a transfer. */
        public static final Terms NONE = new Terms(CommandId.of(new Id128(0, 0)), 0, "", false);
    }

    /** Whether it names a receiver in another partition than the payer's. */
    public boolean isAcross() {
        return from.partition != to.partition;
    }

    /** Returns a copy with its accounts in these partitions. */
    public HoldLeg in(int payer, int receiver) {
        Side newFrom = new Side(from.account, payer);
        return new HoldLeg(
                index, op, newFrom, new Side(to.account, receiver), amount, currency, terms);
    }

    /** Returns a copy with the amount that the payer's partition has found. */
    public HoldLeg with(long newAmount, int newCurrency) {
        return new HoldLeg(index, op, from, to, newAmount, newCurrency, terms);
    }

    /** Returns a copy that equals every other spelling of the same request. */
    HoldLeg normalized() {
        String part =
                terms.part.isEmpty()
                        ? ""
                        : new BigDecimal(terms.part).stripTrailingZeros().toPlainString();
        Terms same = new Terms(terms.holdId, terms.seconds, part, terms.isFinal);
        return new HoldLeg(index, op, from, to, amount, currency, same).in(Leg.HERE, Leg.HERE);
    }

    Hold.Id holdKey(int tenant) {
        return Hold.Id.of(tenant, from.account, terms.holdId);
    }

    /** The accounts and the amount of this leg, under {@code id}. */
    public Transfer transfer(CommandId id, int tenant) {
        return Transfer.of(id, tenant, from.account, to.account, amount, currency);
    }

    /** Prefetches the rows that the payer's partition reads. */
    long touch(Wallets state, int tenant) {
        Hold.Id key = holdKey(tenant);
        long name = state.touchName(key.account());
        return switch (op) {
            case TRANSFER -> name;
            case HOLD -> name ^ state.needId(key.account(), key.hold());
            case CAPTURE, VOID -> name ^ Holds.of(state).needEnd(key);
        };
    }

    void write(Sink sink) {
        sink.u8(index).u8(op.code());
        sink.text(from.account).u32(from.partition).text(to.account).u32(to.partition);
        sink.u64(amount).u16(currency).u128(terms.holdId.value()).text(terms.holdId.text());
        sink.u64(terms.seconds).text(terms.part).u8(terms.isFinal ? 1 : 0);
    }

    static HoldLeg read(Source source) {
        return new HoldLeg(
                source.u8(),
                OPS.get(source.u8()),
                new Side(source.text(), source.u32()),
                new Side(source.text(), source.u32()),
                source.u64(),
                source.u16(),
                new Terms(
                        new CommandId(source.u128(), source.text()),
                        source.u64(),
                        source.text(),
                        source.u8() != 0));
    }
}
