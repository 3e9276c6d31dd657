package io.windlass.edge.cluster.codec;

import io.windlass.base.wire.Source;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads one relayed value, see {@link ValueKind}. */
final class ValueInput {
    /** Far beyond any relayed value, and far below the stack of a loop. */
    private static final int DEPTH_MAX = 200;

    private final Source source;
    private final Codecs codecs;
    private int depth;

    ValueInput(Source source, Codecs codecs) {
        this.source = source;
        this.codecs = codecs;
    }

    Object value() {
        if (++depth > DEPTH_MAX) {
            throw new UnknownValueException("the depth of values");
        }
        Object value = content(source.u8());
        depth--;
        return value;
    }

    private Object content(int kind) {
        return switch (kind) {
            case ValueKind.NULL -> null;
            case ValueKind.PART -> codecs.parts().find(source.text());
            case ValueKind.TEXT -> source.longText();
            case ValueKind.LONG -> source.u64();
            case ValueKind.INT -> source.u32();
            case ValueKind.FLAG -> source.u8() != 0;
            case ValueKind.DOUBLE -> Double.longBitsToDouble(source.u64());
            case ValueKind.BIG_INTEGER -> new BigInteger(source.longBlob());
            case ValueKind.BIG_DECIMAL -> new BigDecimal(source.longText());
            case ValueKind.DATE -> LocalDate.ofEpochDay(source.u64());
            case ValueKind.BYTES -> ByteBuffer.wrap(source.longBlob());
            case ValueKind.OPTIONAL -> Optional.ofNullable(value());
            case ValueKind.LIST -> source.list(source.u32(), in -> value());
            case ValueKind.SET -> new LinkedHashSet<>(source.list(source.u32(), in -> value()));
            case ValueKind.SORTED_MAP -> entries(new TreeMap<>());
            case ValueKind.MAP -> entries(new LinkedHashMap<>());
            case ValueKind.ANSWER -> codecs.replies().read(source).answer();
            case ValueKind.DOCUMENT -> RecordedDocument.read(source);
            case ValueKind.NUMBERED -> RelayedType.numbered(source.u16()).read(source.u8(), this);
            default -> throw new UnknownValueException("the kind " + kind);
        };
    }

    private Object entries(Map<Object, Object> map) {
        for (int count = source.u32(); count > 0; count--) {
            map.put(value(), value());
        }
        return map;
    }
}
