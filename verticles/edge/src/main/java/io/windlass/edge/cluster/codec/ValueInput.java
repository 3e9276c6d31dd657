package io.windlass.edge.cluster.codec;

import io.windlass.base.wire.Source;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads one value of {@link ValueCodec}. */
final class ValueInput {
    /** Far beyond any relayed value, and far below the stack of a loop. */
    private static final int DEPTH_MAX = 200;

    final Source source;
    private final List<Class<?>> classes = new ArrayList<>();

    private final NodeParts parts;
    private final ReplyCodec replies;
    private int depth;

    ValueInput(byte[] bytes, NodeParts parts, ReplyCodec replies) {
        this.source = new Source(bytes);
        this.parts = parts;
        this.replies = replies;
    }

    Object value() {
        if (++depth > DEPTH_MAX) {
            throw new ValueCodec.UnknownValueException("the depth of values", null);
        }
        Object value = content();
        depth--;
        return value;
    }

    private Object content() {
        int kind = source.u8();
        if (kind > ValueCodec.PART + ValueCodec.KINDS.size()) {
            throw new ValueCodec.UnknownValueException("the kind " + kind, null);
        }
        return switch (kind) {
            case ValueCodec.NULL -> null;
            case ValueCodec.PART -> parts.find(source.text());
            default -> ValueCodec.KINDS.get(kind - ValueCodec.PART - 1).reader().apply(this);
        };
    }

    byte[] bytes() {
        return source.raw(source.u32());
    }

    Object all(Collection<Object> values) {
        for (int count = source.u32(); count > 0; count--) {
            values.add(value());
        }
        return values;
    }

    Object entries(Map<Object, Object> map) {
        for (int count = source.u32(); count > 0; count--) {
            map.put(value(), value());
        }
        return map;
    }

    Object constant() {
        Object[] constants = type().getEnumConstants();
        String name = source.text();
        return Stream.of(constants)
                .filter(one -> ((Enum<?>) one).name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ValueCodec.UnknownValueException(name, null));
    }

    Object answer() {
        return replies.read(source).answer();
    }

    Object record() {
        return RecordShape.of(type()).make(this::value);
    }

    private Class<?> type() {
        int number = source.u16();
        if (number == classes.size()) {
            Class<?> type = RecordShape.named(source.text());
            if (source.u32() != ValueCodec.fingerprint(type)) {
                throw new ValueCodec.UnknownValueException(type.getName(), null);
            }
            classes.add(type);
        }
        return classes.get(number);
    }
}
