package io.windlass.edge.cluster.codec;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.partition.Reply;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Writes one relayed value, see {@link ValueKind}. */
final class ValueOutput {
    private final Sink sink;
    private final Codecs codecs;
    private final int format;

    ValueOutput(Sink sink, Codecs codecs, int format) {
        this.sink = sink;
        this.codecs = codecs;
        this.format = format;
    }

    void value(Object value) {
        Optional<String> part = codecs.parts().name(value);
        if (value == null) {
            sink.u8(ValueKind.NULL);
        } else if (part.isPresent()) {
            sink.u8(ValueKind.PART).text(part.get());
        } else if (value instanceof String text) {
            sink.u8(ValueKind.TEXT).longText(text);
        } else if (value instanceof Long number) {
            sink.u8(ValueKind.LONG).u64(number);
        } else if (value instanceof Integer number) {
            sink.u8(ValueKind.INT).u32(number);
        } else if (value instanceof Boolean flag) {
            sink.u8(ValueKind.FLAG).u8(flag ? 1 : 0);
        } else if (value instanceof Double number) {
            sink.u8(ValueKind.DOUBLE).u64(Double.doubleToRawLongBits(number));
        } else if (value instanceof BigInteger number) {
            sink.u8(ValueKind.BIG_INTEGER).longBlob(number.toByteArray());
        } else if (value instanceof BigDecimal number) {
            sink.u8(ValueKind.BIG_DECIMAL).longText(number.toString());
        } else if (value instanceof LocalDate date) {
            sink.u8(ValueKind.DATE).u64(date.toEpochDay());
        } else if (value instanceof ByteBuffer bytes) {
            sink.u8(ValueKind.BYTES).u32(bytes.remaining()).raw(bytes);
        } else if (value instanceof Optional<?> optional) {
            sink.u8(ValueKind.OPTIONAL);
            value(optional.orElse(null));
        } else if (value instanceof Collection<?> values) {
            sink.u8(values instanceof Set ? ValueKind.SET : ValueKind.LIST).u32(values.size());
            values.forEach(this::value);
        } else if (value instanceof Map<?, ?> map) {
            sink.u8(map instanceof SortedMap ? ValueKind.SORTED_MAP : ValueKind.MAP)
                    .u32(map.size());
            map.forEach((key, mapped) -> {
                value(key);
                value(mapped);
            });
        } else if (value instanceof Answer answer) {
            codecs.replies().write(Reply.of(answer), sink.u8(ValueKind.ANSWER));
        } else {
            RelayedType.of(value).ifPresentOrElse(type -> numbered(type, value), () -> document(value));
        }
    }

    private void numbered(RelayedType type, Object value) {
        int count = type.count(format);
        sink.u8(ValueKind.NUMBERED).u16(type.number()).u8(count);
        type.write(value, count, this);
    }

    private void document(Object value) {
        if (!(value instanceof Document document)) {
            throw new Invariant(value.getClass().getName() + " is not plain data, or not in relayed-types.tsv");
        }
        new DocumentRecorder(sink.u8(ValueKind.DOCUMENT)).document(document);
    }
}
