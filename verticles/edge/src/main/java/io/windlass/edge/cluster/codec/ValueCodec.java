package io.windlass.edge.cluster.codec;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.feature.Feature;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Encodes plain data for another node: the lookups, requests and results that are relayed. Nothing
 * stores these bytes. Any thread. Little-endian.
 *
 * <pre>
 * value    kind u8 | content
 * record   class | its components
 * class    number u16, in the order of first use; then, the first time, name text | fingerprint u32
 * </pre>
 *
 * <p>A node that lacks a class, or has other components in it, understands none of the value. A
 * document that is no record arrives as a {@link RecordedDocument}, and so does that of any answer.
 */
public final class ValueCodec {
    static final int NULL = 0;
    static final int PART = 1;

    /** The first match counts. The kind of a value is 2 plus the index; new ones are appended. */
    static final List<Kind<?>> KINDS = List.of(
            new Kind<>(String.class, (out, text) -> out.documents.words(text), in -> RecordedDocument.words(in.source)),
            new Kind<>(Long.class, (out, number) -> out.sink.u64(number), in -> in.source.u64()),
            new Kind<>(Integer.class, (out, number) -> out.sink.u32(number), in -> in.source.u32()),
            new Kind<>(Boolean.class, (out, flag) -> out.sink.u8(flag ? 1 : 0), in -> in.source.u8() != 0),
            new Kind<>(
                    Double.class,
                    (out, number) -> out.sink.u64(Double.doubleToRawLongBits(number)),
                    in -> Double.longBitsToDouble(in.source.u64())),
            new Kind<>(
                    BigInteger.class,
                    (out, number) -> out.bytes(number.toByteArray()),
                    in -> new BigInteger(in.bytes())),
            new Kind<>(
                    BigDecimal.class,
                    (out, number) -> out.documents.words(number.toString()),
                    in -> new BigDecimal(RecordedDocument.words(in.source))),
            new Kind<>(
                    LocalDate.class,
                    (out, date) -> out.sink.u64(date.toEpochDay()),
                    in -> LocalDate.ofEpochDay(in.source.u64())),
            new Kind<>(ByteBuffer.class, ValueOutput::buffer, in -> ByteBuffer.wrap(in.bytes())),
            new Kind<>(
                    Optional.class,
                    (out, optional) -> out.value(((Optional<?>) optional).orElse(null)),
                    in -> Optional.ofNullable(in.value())),
            new Kind<>(List.class, ValueOutput::all, in -> in.all(new ArrayList<>())),
            new Kind<>(Set.class, ValueOutput::all, in -> in.all(new LinkedHashSet<>())),
            new Kind<>(SortedMap.class, ValueOutput::entries, in -> in.entries(new TreeMap<>())),
            new Kind<>(Map.class, ValueOutput::entries, in -> in.entries(new LinkedHashMap<>())),
            new Kind<>(Enum.class, ValueOutput::constant, ValueInput::constant),
            new Kind<>(Answer.class, ValueOutput::answer, ValueInput::answer),
            new Kind<>(Record.class, ValueOutput::record, ValueInput::record),
            new Kind<>(
                    Document.class,
                    (out, document) -> out.documents.document(document),
                    in -> RecordedDocument.read(in.source)));

    static final ClassValue<Integer> KIND_OF = new ClassValue<>() {
        @Override
        protected Integer computeValue(Class<?> type) {
            return IntStream.range(0, KINDS.size())
                    .filter(index -> KINDS.get(index).type.isAssignableFrom(type))
                    .findFirst()
                    .orElse(-1);
        }
    };

    private final NodeParts parts;
    private final ReplyCodec replies;

    /** A value that another version has written, and that this one cannot read. */
    public static final class UnknownValueException extends RuntimeException {
        static final long serialVersionUID = 1L;

        UnknownValueException(String name, Throwable cause) {
            super(name + " differs in this version", cause);
        }
    }

    record Kind<T>(Class<T> type, BiConsumer<ValueOutput, T> writer, Function<ValueInput, Object> reader) {
        void write(ValueOutput out, Object value) {
            writer.accept(out, type.cast(value));
        }
    }

    ValueCodec(List<Feature<?>> features, ReplyCodec replies) {
        this.parts = new NodeParts(features);
        this.replies = replies;
    }

    /** Whether values of this class can be encoded, provided that their members can. */
    public static boolean isPlain(Class<?> type) {
        return KIND_OF.get(type) >= 0;
    }

    /** Encodes a value; one that is not plain data is a bug. */
    public byte[] write(Object value) {
        ValueOutput out = new ValueOutput(parts, replies);
        out.value(value);
        return out.sink.toBytes();
    }

    /**
     * Decodes a value.
     *
     * @throws UnknownValueException if this version lacks a part of it
     */
    public Object read(byte[] bytes) {
        return new ValueInput(bytes, parts, replies).value();
    }

    static int fingerprint(Class<?> type) {
        return type.isRecord() ? RecordShape.of(type).fingerprint() : 0;
    }
}
