package io.windlass.kernel.record;

import io.windlass.kernel.table.RowType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes stored layouts without the names of records and components, which may change. */
public final class RowLayouts {
    private final List<String> codes = new ArrayList<>();

    private RowLayouts() {}

    /** A line for the components that a described table has in {@code format}, and one for each code of its enums. */
    public static Stream<String> lines(RowType<?> table, int format) {
        if (!(table instanceof RecordTable<?, ?> described)) {
            return Stream.empty();
        }
        RowLayouts layouts = new RowLayouts();
        String row = layouts.components(described.kind(), format);
        return Stream.concat(Stream.of(row), layouts.codes.stream()).map(line -> table.name() + " " + line);
    }

    private String components(RecordKind kind, int format) {
        return kind.components().stream()
                .filter(one -> one.since() <= format)
                .map(this::component)
                .collect(Collectors.joining(" ", "(", ")"));
    }

    private String component(Component one) {
        String width = one.has(Width.class)
                ? ":" + one.declared().getAnnotation(Width.class).value()
                : "";
        return type(one.declared().getGenericType()) + width + (one.since() > 1 ? "@" + one.since() : "");
    }

    private String type(Type type) {
        if (type instanceof ParameterizedType generic) {
            return type(generic.getRawType()) + "<" + type(generic.getActualTypeArguments()[0]) + ">";
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            Stream.of(plain.getEnumConstants())
                    .map(StoredCode.class::cast)
                    .forEach(one -> codes.add("code " + one.code() + " " + one.name()));
            return "enum";
        }
        if (plain.isRecord()) {
            return Kinds.of(plain, plain.getName()) instanceof RecordKind nested
                    ? components(nested, Integer.MAX_VALUE)
                    : "bytes";
        }
        return plain.getSimpleName();
    }
}
