package io.windlass.metrics.tsdb;

import io.windlass.base.wire.Hashes;
import io.windlass.metrics.promql.series.Labels;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The sorted labels of a series in the encoding of remote_write. A slice of a request finds its
 * series without decoding.
 *
 * <pre>
 *   label    0x0A | length | 0x0A | length | name | 0x12 | length | value     lengths as varints
 * </pre>
 *
 * <p>A key may be a view of bytes that change later; what is kept is made of labels.
 */
final class SeriesKey {
    private static final int BYTES_MAX = 1 << 16;
    private static final int LABEL = 0x0A;
    private static final int VALUE = 0x12;

    private final byte[] bytes;
    private final int offset;
    private final int length;
    private final int hash;

    SeriesKey(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.offset = offset;
        this.length = length;
        this.hash = (int) Hashes.hash64(bytes, offset, length);
    }

    static SeriesKey of(Labels labels) {
        ProtobufBuffer out = new ProtobufBuffer();
        for (int i = 0; i < labels.size(); i++) {
            byte[] name = labels.name(i).getBytes(StandardCharsets.UTF_8);
            byte[] value = labels.value(i).getBytes(StandardCharsets.UTF_8);
            int size = 2 + ProtobufBuffer.width(name.length) + ProtobufBuffer.width(value.length);
            out.put(LABEL).varint(size + name.length + value.length);
            out.put(LABEL).varint(name.length).put(name);
            out.put(VALUE).varint(value.length).put(value);
        }
        byte[] all = out.toBytes();
        return new SeriesKey(all, 0, all.length);
    }

    /**
     * The labels, in whichever order and form a client wrote them.
     *
     * @throws WireException if the bytes are no labels
     */
    Labels labels() {
        checkLength();
        Map<String, String> labels = new TreeMap<>();
        WireReader in = new WireReader(bytes, offset, offset + length);
        while (in.hasNext()) {
            if (in.tag() != LABEL) {
                throw new WireException("a series has a field that is not a label");
            }
            WireReader label = in.message();
            String name = "";
            String value = "";
            while (label.hasNext()) {
                int tag = label.tag();
                if (tag == LABEL) {
                    name = label.text();
                } else if (tag == VALUE) {
                    value = label.text();
                } else {
                    label.skip(tag);
                }
            }
            if (labels.put(name, value) != null) {
                throw new WireException("a series has the label " + name + " twice");
            }
        }
        return Labels.of(labels);
    }

    /** Throws a {@link WireException} if the labels are too long for a series. */
    void checkLength() {
        if (length > BYTES_MAX) {
            throw new WireException("a series has labels of more than " + BYTES_MAX + " bytes");
        }
    }

    int length() {
        return length;
    }

    byte[] toBytes() {
        return Arrays.copyOfRange(bytes, offset, offset + length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SeriesKey key && hash == key.hash && isAt(key.bytes, key.offset, key.length);
    }

    boolean isAt(byte[] message, int start, int count) {
        return Arrays.equals(bytes, offset, offset + length, message, start, start + count);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
