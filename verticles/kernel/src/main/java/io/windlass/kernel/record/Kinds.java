package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.words.RowPlace;
import io.windlass.kernel.record.words.RowReader;
import io.windlass.kernel.record.words.RowWriter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/** The kinds of value that components can have. */
public final class Kinds {
    private static final int BYTE = 8;
    private static final int SHORT = 16;
    private static final int HALF = 32;

    private static final Kind FLAG = new Fixed<>(BYTE, false, value -> value ? 1 : 0, bits -> bits != 0);
    private static final Kind INT = new Fixed<>(HALF, 0, Integer::longValue, bits -> (int) bits);
    private static final Kind LONG = new Fixed<>(Long.SIZE, 0L, value -> value, bits -> bits);
    private static final Kind DATE = new Fixed<>(
            HALF, LocalDate.EPOCH, LocalDate::toEpochDay, bits -> LocalDate.ofEpochDay(bits << HALF >> HALF));

    private Kinds() {}

    /** The value of a component with {@link Since} in a record that is older than it. */
    public static Object absent(RecordComponent added) {
        if (added.getType() == Optional.class) {
            return Optional.empty();
        }
        if (added.getType() == Set.class) {
            return Set.of();
        }
        return added.getType() == List.class
                ? List.of()
                : of(added.getGenericType(), added.getName()).nothing();
    }

    /** The kind of a Java type; {@code where} names the component in error messages. */
    static Kind of(Type type, String where) {
        if (type instanceof ParameterizedType generic) {
            Kind item = of(generic.getActualTypeArguments()[0], where);
            if (generic.getRawType() == Optional.class) {
                return new Possible(item);
            }
            Invariant.hold(generic.getRawType() == List.class, where + " has the type " + type);
            return new Several(item);
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isRecord()) {
            return ByHand.of(plain).orElseGet(() -> RecordKind.of(plain));
        }
        return plain.isEnum() ? coded(plain, where) : simple(plain, where);
    }

    /** The kind of an {@code int} or a {@code long} that is narrowed to {@code bytes} bytes. */
    static Kind narrow(Type type, int bytes, String where) {
        Invariant.hold(bytes == 1 || bytes == 2 || bytes == 4, where + " has 1, 2 or 4 bytes");
        int width = bytes * BYTE;
        if (type == int.class) {
            return new Fixed<>(width, 0, Integer::longValue, bits -> (int) bits);
        }
        Invariant.hold(type == long.class, where + " is neither int nor long");
        return new Fixed<>(width, 0L, value -> value, bits -> width == HALF ? (long) (int) bits : bits);
    }

    private static Kind simple(Class<?> type, String where) {
        return switch (type.getName()) {
            case "boolean", "java.lang.Boolean" -> FLAG;
            case "int", "java.lang.Integer" -> INT;
            case "long", "java.lang.Long" -> LONG;
            case "java.time.LocalDate" -> DATE;
            case "java.lang.String" -> new Text();
            default -> throw new Invariant(where + " has the type " + type.getName());
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Kind coded(Class<?> type, String where) {
        Invariant.hold(StoredCode.class.isAssignableFrom(type), where + " is an enum without StoredCode");
        StoredCodes<?> codes = StoredCodes.of((Class) type);
        Map<Object, Integer> byConstant = new EnumMap(type);
        for (Object constant : type.getEnumConstants()) {
            byConstant.put(constant, ((StoredCode) constant).code());
        }
        return new Fixed<>(BYTE, type.getEnumConstants()[0], byConstant::get, code -> codes.get((int) code));
    }

    /** A value of a fixed number of bits: 8, 16, 32 or 64. */
    private record Fixed<T>(int width, T nothing, ToLongFunction<T> bits, LongFunction<? extends Object> value)
            implements Kind {
        @Override
        public void write(Object one, Sink sink) {
            long written = bitsOf(one);
            switch (width) {
                case BYTE -> sink.u8((int) written);
                case SHORT -> sink.u16((int) written);
                case HALF -> sink.u32((int) written);
                default -> sink.u64(written);
            }
        }

        @Override
        public Object read(Source source, int version) {
            return value.apply(
                    switch (width) {
                        case BYTE -> source.u8();
                        case SHORT -> source.u16();
                        case HALF -> source.u32();
                        default -> source.u64();
                    });
        }

        @Override
        public void skip(RowPlace row) {
            row.skip(width);
        }

        @Override
        public void put(Object one, RowWriter row) {
            row.bits(bitsOf(one), width);
        }

        @Override
        public Object take(RowReader row) {
            return value.apply(row.bits(width));
        }

        @SuppressWarnings("unchecked")
        private long bitsOf(Object one) {
            return bits.applyAsLong((T) one);
        }
    }

    /** A text: length u16 | UTF-8. */
    private record Text() implements Kind {
        @Override
        public void write(Object value, Sink sink) {
            sink.text((String) value);
        }

        @Override
        public Object read(Source source, int version) {
            return source.text();
        }

        @Override
        public Object nothing() {
            return "";
        }

        @Override
        public void skip(RowPlace row) {
            row.skipText();
        }

        @Override
        public void put(Object value, RowWriter row) {
            row.text(((String) value).getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public Object take(RowReader row) {
            return new String(row.text(), StandardCharsets.UTF_8);
        }
    }

    /** A value that may be missing: 0 u8, or 1 u8 | value. */
    private record Possible(Kind item) implements Kind {
        @Override
        public int newest() {
            return item.newest();
        }

        @Override
        public void write(Object value, Sink sink) {
            Optional<?> possible = (Optional<?>) value;
            sink.u8(possible.isPresent() ? 1 : 0);
            possible.ifPresent(one -> item.write(one, sink));
        }

        @Override
        public Object read(Source source, int version) {
            return source.u8() == 0 ? Optional.empty() : Optional.of(item.read(source, version));
        }

        @Override
        public Object nothing() {
            return Optional.empty();
        }

        @Override
        public void skip(RowPlace row) {
            row.skip(BYTE);
            item.skip(row);
        }

        @Override
        public void put(Object value, RowWriter row) {
            Optional<?> possible = (Optional<?>) value;
            row.bits(possible.isPresent() ? 1 : 0, BYTE);
            if (possible.isPresent()) {
                item.put(possible.get(), row);
            } else {
                item.skip(row);
            }
        }

        @Override
        public Object take(RowReader row) {
            if (row.bits(BYTE) != 0) {
                return Optional.of(item.take(row));
            }
            item.skip(row);
            return Optional.empty();
        }
    }

    /** A list: count u32 | items. A row keeps these bytes as one text. */
    private record Several(Kind item) implements Kind {
        @Override
        public int newest() {
            return item.newest();
        }

        @Override
        public void write(Object value, Sink sink) {
            List<?> items = (List<?>) value;
            sink.u32(items.size());
            items.forEach(one -> item.write(one, sink));
        }

        @Override
        public Object read(Source source, int version) {
            int count = source.u32();
            List<Object> items = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                items.add(item.read(source, version));
            }
            return List.copyOf(items);
        }

        @Override
        public Object nothing() {
            return List.of();
        }

        @Override
        public void skip(RowPlace row) {
            row.skipText();
        }

        @Override
        public void put(Object value, RowWriter row) {
            Sink sink = new Sink(64);
            if (!((List<?>) value).isEmpty()) {
                write(value, sink);
            }
            row.text(sink.toBytes());
        }

        @Override
        public Object take(RowReader row) {
            byte[] bytes = row.text();
            return bytes.length == 0 ? List.of() : read(new Source(bytes), Integer.MAX_VALUE);
        }
    }
}
