package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;
import io.windlass.kernel.rule.CommandId;
import java.util.Optional;

/**
 * A leg of a {@link HoldGroup}.
 *
 * <pre>
 *   index u8 | op u8 | from | to | amount u64 | currency u16 | hold 16, text | seconds u64
 *   | part text | flags u8 (1 = final, 2 = note, 4 = funding) | [note] | [funding]
 *  an account: text | partition u32
 * </pre>
 *
 * @param index its place in the request, from 0; a leg that got nothing leaves a gap
 * @param from the payer
 * @param to the receiver; without an account if the request names none
 * @param amount minor units; 0 for a void, and for a capture until its hold has been read
 * @param currency number of the currency; 0 if the amount is, unless a capture is a share of its group
 * @param terms the fields that concern the hold
 * @param note that of the group, on its first leg and on the first leg of each part
 * @param funding present if a later leg spends the money in another partition
 */
public record HoldLeg(
        int index,
        Op op,
        Side from,
        Side to,
        long amount,
        int currency,
        Terms terms,
        Note note,
        Optional<Funding> funding) {
    private static final StoredCodes<Op> OPS = StoredCodes.of(Op.class);
    private static final int FINAL = 1;
    private static final int NOTED = 2;
    private static final int FUNDS = 4;

    /** A leg without a note that funds no other. */
    public HoldLeg(int index, Op op, Side from, Side to, long amount, int currency, Terms terms) {
        this(index, op, from, to, amount, currency, terms, Note.NONE, Optional.empty());
    }

    /**
     * The credit of a leg as the edge has foreseen it. The receiver's partition runs it among the
     * legs of its own payers, and the payer's partition checks that it is right.
     *
     * @param isIncoming whether a hold has booked the amount as incoming for the receiver
     */
    public record Funding(Side to, long amount, int currency, boolean isIncoming) {}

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
        return new HoldLeg(index, op, newFrom, new Side(to.account, receiver), amount, currency, terms, note, funding);
    }

    /** Returns a copy with the amount that the payer's partition has found. */
    public HoldLeg with(long newAmount, int newCurrency) {
        return new HoldLeg(index, op, from, to, newAmount, newCurrency, terms, note, funding);
    }

    /** Returns a copy with the note of its group. */
    public HoldLeg with(Note newNote) {
        return new HoldLeg(index, op, from, to, amount, currency, terms, newNote, funding);
    }

    /** Returns a copy that funds a later leg. */
    HoldLeg with(Funding credit) {
        return new HoldLeg(index, op, from, to, amount, currency, terms, note, Optional.of(credit));
    }

    /** Whether {@code partition} runs its credit among the legs of its own payers. */
    boolean funds(int partition) {
        return funding.filter(credit -> credit.to.partition == partition).isPresent();
    }

    /** Returns a copy that equals every other spelling of the same request, also that of format 4. */
    HoldLeg normalized() {
        Terms same = new Terms(terms.holdId, terms.seconds, Amounts.shortest(terms.part), terms.isFinal);
        return new HoldLeg(0, op, from, to, amount, currency, same)
                .in(Leg.HERE, Leg.HERE)
                .with(Note.NONE.ofLeg(note.own().flatMap(Remark::texts)));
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
        sink.u64(terms.seconds)
                .text(terms.part)
                .u8((terms.isFinal ? FINAL : 0) | (note.isEmpty() ? 0 : NOTED) | (funding.isPresent() ? FUNDS : 0));
        if (!note.isEmpty()) {
            note.write(sink);
        }
        funding.ifPresent(credit -> sink.text(credit.to.account)
                .u32(credit.to.partition)
                .u64(credit.amount)
                .u16(credit.currency)
                .u8(credit.isIncoming ? 1 : 0));
    }

    static HoldLeg read(Source source) {
        int index = source.u8();
        Op op = OPS.get(source.u8());
        Side from = side(source);
        Side to = side(source);
        long amount = source.u64();
        int currency = source.u16();
        CommandId hold = new CommandId(source.u128(), source.text());
        long seconds = source.u64();
        String part = source.text();
        int flags = source.u8();
        return new HoldLeg(
                index,
                op,
                from,
                to,
                amount,
                currency,
                new Terms(hold, seconds, part, (flags & FINAL) != 0),
                (flags & NOTED) == 0 ? Note.NONE : Note.read(source),
                (flags & FUNDS) == 0
                        ? Optional.empty()
                        : Optional.of(new Funding(side(source), source.u64(), source.u16(), source.u8() != 0)));
    }

    private static Side side(Source source) {
        return new Side(source.text(), source.u32());
    }
}
