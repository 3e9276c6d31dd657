package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.kernel.rule.CommandId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A {@link Transfer} in its canonical form, which is copied from step to step and seldom decoded.
 * Immutable.
 */
public final class Voucher {
    static final int ID_AT = 1;
    private static final int ID_END = 17;
    private static final int CURRENCY_AT = 4;
    private static final int AMOUNT_AT = 6;
    private static final int FROM_AT = 14;
    private static final int PLAIN_BYTES = 35;
    private static final int USUAL_BYTES = 128;

    private final byte[] bytes;

    /** The offset of the tenant, which follows the id. */
    private final int body;

    private Voucher(byte[] bytes) {
        this.bytes = bytes;
        boolean hasText = (bytes[0] & Transfer.ID_TEXT) != 0;
        this.body = hasText ? ID_END + Short.BYTES + LittleEndian.u16(bytes, ID_END) : ID_END;
    }

    public static Voucher of(Transfer transfer) {
        Sink sink = new Sink(USUAL_BYTES);
        transfer.write(sink);
        return new Voucher(sink.toBytes());
    }

    /** A transfer with an id by value and no note; the ids of its accounts are in UTF-8. */
    public static Voucher of(Id128 id, int tenant, int currency, long amount, byte[] from, byte[] to) {
        Sink sink = new Sink(PLAIN_BYTES + from.length + to.length);
        sink.u8(0).u128(id).u32(tenant).u16(currency).u64(amount).blob(from).blob(to);
        return new Voucher(sink.array());
    }

    static Voucher of(byte[] bytes, int from, int to) {
        return new Voucher(Arrays.copyOfRange(bytes, from, to));
    }

    Transfer transfer() {
        return Transfer.read(new Source(bytes));
    }

    /** Whether it has a note, without which it reverses nothing. */
    boolean hasNote() {
        return (bytes[0] & Transfer.NOTED) != 0;
    }

    /** Whether the compact form with its flags at {@code at} and its texts at {@code texts} reverses a transfer. */
    static boolean isReversal(byte[] frame, int at, int texts) {
        if ((frame[at] & Transfer.NOTED) == 0) {
            return false;
        }
        Source source = new Source(frame);
        source.position(texts);
        source.skip(source.u16());
        source.skip(source.u16());
        return Note.read(source).original().isPresent();
    }

    Id128 id() {
        return new Id128(LittleEndian.u64(bytes, ID_AT), LittleEndian.u64(bytes, ID_AT + Long.BYTES));
    }

    /** The id as the client sent it. */
    CommandId commandId() {
        int text = ID_END + Short.BYTES;
        return new CommandId(id(), body == ID_END ? "" : new String(bytes, text, body - text, StandardCharsets.UTF_8));
    }

    int tenant() {
        return LittleEndian.u32(bytes, body);
    }

    int currency() {
        return LittleEndian.u16(bytes, body + CURRENCY_AT);
    }

    long amount() {
        return LittleEndian.u64(bytes, body + AMOUNT_AT);
    }

    boolean hasFrom() {
        return LittleEndian.u16(bytes, body + FROM_AT) > 0;
    }

    /** A copy with another text as the id of the source account. */
    Voucher withFrom(byte[] id) {
        return withText(body + FROM_AT, id);
    }

    /** A copy with another text as the id of the destination account. */
    Voucher withTo(byte[] id) {
        return withText(textEnd(body + FROM_AT), id);
    }

    private Voucher withText(int at, byte[] text) {
        int end = textEnd(at);
        Sink sink = new Sink(at + Short.BYTES + text.length + bytes.length - end);
        return new Voucher(
                sink.raw(bytes, 0, at).blob(text).raw(bytes, end, bytes.length).array());
    }

    private int textEnd(int at) {
        return at + Short.BYTES + LittleEndian.u16(bytes, at);
    }

    /** Writes the bytes before and after the numbers with their lengths, then the numbers, all as varints. */
    void writeCompact(Sink sink) {
        int texts = body + FROM_AT;
        sink.varint(body).raw(bytes, 0, body).varint(bytes.length - texts).raw(bytes, texts, bytes.length);
        sink.varint(tenant()).varint(currency()).varint(amount());
    }

    static Voucher readCompact(Source source) {
        byte[] id = source.raw((int) source.varint());
        byte[] texts = source.raw((int) source.varint());
        Sink sink = new Sink(id.length + FROM_AT + texts.length).raw(id);
        sink.u32((int) source.varint()).u16((int) source.varint()).u64(source.varint());
        return new Voucher(sink.raw(texts).array());
    }

    /** The canonical form; must not be modified. */
    byte[] bytes() {
        return bytes;
    }

    void write(Sink sink) {
        sink.blob(bytes);
    }

    static Voucher read(Source source) {
        return new Voucher(source.blob());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Voucher voucher && Arrays.equals(bytes, voucher.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return transfer().toString();
    }
}
