package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;

/**
 * A step that the source sends to the destination. The codes are part of the stored layout.
 *
 * <pre>
 *   demand    0 code u8             1 payer u64   9 payee 16   25 transfer
 *   verdict   0 code u8 + 128       1 payer u64   9 id 16      25 rejection u8, 0 for none
 *            26 sequence of the demand u64       34 balance u64
 * </pre>
 *
 * <p>{@code payer} is the handle of the source account, {@code payee} the name hash of the
 * destination account, and {@code balance} its posted balance.
 */
public enum Demand {
    /** Credit the amount, or refuse it. */
    CREDIT(0, 0x018C),
    /** Book the amount as incoming, or refuse it. */
    TRY(1, 0x01A5),
    /** Credit the amount of a try. */
    CONFIRM(2, 0x01A6);

    static final int VERDICT = 0x80;
    static final int PAYER_AT = 1;
    static final int NAME_AT = 9;
    static final int TAIL_AT = 25;
    static final int ANSWERED_AT = 26;
    static final int BALANCE_AT = 34;

    private static final Demand[] ALL = values();

    final int code;

    /** The number of the event that readers get of the destination's step. */
    final int shownType;

    Demand(int code, int shownType) {
        this.code = code;
        this.shownType = shownType;
    }

    /** The demand of a step, or the one that it answers. */
    static Demand of(int first) {
        return ALL[first & ~VERDICT];
    }

    void write(Sink sink, long payer, Id128 payee, Voucher voucher) {
        writeHead(sink, TAIL_AT, code, payer, payee);
        voucher.writeCanonical(sink);
    }

    /** Writes the destination's answer to the demand at {@code answered}. */
    void writeVerdict(Sink sink, long payer, Id128 id, int rejection, long answered, long balance) {
        int at = writeHead(sink, BALANCE_AT + Long.BYTES, code | VERDICT, payer, id);
        byte[] out = sink.array();
        out[at + TAIL_AT] = (byte) rejection;
        LittleEndian.u64(out, at + ANSWERED_AT, answered);
        LittleEndian.u64(out, at + BALANCE_AT, balance);
    }

    /** Appends {@code bytes} that begin as all steps do, and returns their offset. */
    private static int writeHead(Sink sink, int bytes, int first, long payer, Id128 name) {
        int at = sink.claim(bytes);
        byte[] out = sink.array();
        out[at] = (byte) first;
        LittleEndian.u64(out, at + PAYER_AT, payer);
        LittleEndian.u64(out, at + NAME_AT, name.high());
        LittleEndian.u64(out, at + NAME_AT + Long.BYTES, name.low());
        return at;
    }
}
