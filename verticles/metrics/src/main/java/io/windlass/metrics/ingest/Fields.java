package io.windlass.metrics.ingest;

import io.windlass.metrics.tsdb.WireException;
import io.windlass.metrics.tsdb.WireReader;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A view of a message of Protocol Buffers, whose fields may stand in any order. Each method scans
 * the message once and keeps nothing, so no input unfolds into objects. Of a repeated scalar the
 * last value counts. Malformed bytes cause a {@link WireException}.
 */
public final class Fields {
    public static final int VARINT = 0;

    public static final int BYTES = 2;

    private static final int TEXT_BYTES_MAX = 1 << 20;
    private static final Fields EMPTY = new Fields(new byte[0]);

    private final byte[] bytes;
    private final int start;
    private final int end;

    public Fields(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    private Fields(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.start = start;
        this.end = end;
    }

    /** The tag of a field of a wire type. */
    public static int tag(int field, int type) {
        return field << 3 | type;
    }

    /** The value of a 64-bit number without a sign. */
    public static double unsigned(long value) {
        return value >= 0 ? (double) value : 0x1p64 + (double) value;
    }

    /** Reads these bytes as messages, each with its length in front. */
    public void delimited(Consumer<Fields> messages) {
        WireReader in = reader();
        while (in.hasNext()) {
            messages.accept(next(in));
        }
    }

    /** Reads the messages of a repeated field. */
    public void each(int field, Consumer<Fields> messages) {
        scan(tag(field, BYTES), in -> messages.accept(next(in)));
    }

    public Optional<Fields> find(int field) {
        Fields[] last = {EMPTY};
        each(field, one -> last[0] = one);
        return last[0] == EMPTY ? Optional.empty() : Optional.of(last[0]);
    }

    /** An embedded message; without fields if it is missing. */
    public Fields message(int field) {
        return find(field).orElse(EMPTY);
    }

    public String text(int field) {
        if (message(field).length() > TEXT_BYTES_MAX) {
            throw new WireException("a text has more than " + TEXT_BYTES_MAX + " bytes");
        }
        String[] last = {""};
        scan(tag(field, BYTES), in -> last[0] = in.text());
        return last[0];
    }

    public long varint(int field) {
        long[] last = {0};
        scan(tag(field, VARINT), in -> last[0] = in.varint());
        return last[0];
    }

    public int length() {
        return end - start;
    }

    public byte[] toBytes() {
        return Arrays.copyOfRange(bytes, start, end);
    }

    private WireReader reader() {
        return new WireReader(bytes, start, end);
    }

    private Fields next(WireReader in) {
        int first = in.message().position();
        return new Fields(bytes, first, in.position());
    }

    private void scan(int wanted, Consumer<WireReader> value) {
        WireReader in = reader();
        while (in.hasNext()) {
            int tag = in.tag();
            if (tag == wanted) {
                value.accept(in);
            } else {
                in.skip(tag);
            }
        }
    }
}
