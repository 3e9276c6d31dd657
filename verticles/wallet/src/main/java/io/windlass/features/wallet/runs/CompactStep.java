package io.windlass.features.wallet.runs;

import static io.windlass.base.wire.LittleEndian.u64;
import static io.windlass.base.wire.LittleEndian.varint;
import static io.windlass.base.wire.LittleEndian.zigzag;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.StepEvent;
import io.windlass.features.wallet.standing.Skips;

/**
 * The fields of a {@link SagaStep}, and their compact form in the log.
 *
 * <p>The form names the account of its own partition by handle alone. The other account keeps its id, so that a
 * statement needs no second partition. Numbers without a width are varints.
 *
 * <pre>
 *   step u8 | handle u64 | posted (ZigZag) | held | incoming | previous | levels u8 | [skip links]
 *   here | other | previous step | transfer
 *   0 reserved   payee 16
 *   1 settled    payee 16 | rejection u8 | begun | its time u64 | verdict | time since begun, balance (ZigZag)
 *   2 credited   sequence of the demand | payer u64
 * </pre>
 */
abstract class CompactStep implements StepEvent {
    static final int RESERVED = 0;
    static final int SETTLED = 1;
    static final int CREDITED = 2;

    /** All that an event has besides its transfer. */
    private static final int OTHER_BYTES_MAX = 256;

    final Voucher voucher = new Voucher();
    int kind;

    // The fields of its Posting and of its Link.
    long handle;
    long posted;
    long held;
    long incoming;
    long previousEvent;
    int levels;
    Skips skips = Skips.NONE;
    int here;
    int other;
    long previousStep;

    /** The name of the payee in the payer's partition. */
    long payeeHigh;

    long payeeLow;

    /** The handle of the payer in the payee's partition. */
    long payer;

    /** The sequence of the other partition's step that it takes. */
    long cause;

    // A settled Saga has its beginning, and the rest of the verdict.
    long begun;
    long begunNanos;
    int code;
    long verdictNanos;
    long payeeBalance;

    @Override
    public void write(Sink sink) {
        int at = sink.claim(OTHER_BYTES_MAX + voucher.size());
        byte[] out = sink.array();
        at = voucher.writeCompact(out, writeHead(out, at), kind != CREDITED);
        if (kind == CREDITED) {
            at = put(out, varint(out, at, cause), payer);
        } else {
            at = put(out, put(out, at, payeeHigh), payeeLow);
        }
        if (kind == SETTLED) {
            out[at] = (byte) code;
            at = varint(out, put(out, varint(out, at + 1, begun), begunNanos), cause);
            at = zigzag(out, zigzag(out, at, verdictNanos - begunNanos), payeeBalance);
        }
        sink.rewind(at);
    }

    private int writeHead(byte[] out, int from) {
        out[from] = (byte) kind;
        int at = zigzag(out, put(out, from + 1, handle), posted);
        at = varint(out, varint(out, varint(out, at, held), incoming), previousEvent);
        out[at++] = (byte) levels;
        for (int level = 0; level < levels; level++) {
            at = put(out, at, skips.at(level));
        }
        return varint(out, varint(out, varint(out, at, here), other), previousStep);
    }

    private static int put(byte[] out, int at, long value) {
        u64(out, at, value);
        return at + Long.BYTES;
    }

    void readFields(Source body) {
        kind = body.u8();
        handle = body.u64();
        posted = body.zigzag();
        held = body.varint();
        incoming = body.varint();
        previousEvent = body.varint();
        levels = body.u8();
        if (levels > 0) {
            skips = Skips.read(body, levels);
        }
        here = (int) body.varint();
        other = (int) body.varint();
        previousStep = body.varint();
        voucher.readCompact(body);
        if (kind == CREDITED) {
            cause = body.varint();
            payer = body.u64();
            return;
        }
        payeeHigh = body.u64();
        payeeLow = body.u64();
        if (kind == SETTLED) {
            code = body.u8();
            begun = body.varint();
            begunNanos = body.u64();
            cause = body.varint();
            verdictNanos = begunNanos + body.zigzag();
            payeeBalance = body.zigzag();
        }
    }
}
