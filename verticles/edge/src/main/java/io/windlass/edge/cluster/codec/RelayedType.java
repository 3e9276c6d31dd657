package io.windlass.edge.cluster.codec;

import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.record.Handles;
import io.windlass.kernel.record.Kinds;
import io.windlass.kernel.record.Since;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A record class or an enum constant with its number in {@code relayed-types.tsv}. A peer can have nothing else
 * constructed.
 *
 * @param components those of a record; a constant has none
 */
record RelayedType(
        int number,
        List<RecordComponent> components,
        List<MethodHandle> accessors,
        Function<Object[], Object> factory) {
    private static final NumberedNames REGISTRY = new NumberedNames("relayed-types.tsv");
    private static final Map<Integer, RelayedType> LOADED = new ConcurrentHashMap<>();

    /** Empty for a value without a number. */
    static Optional<RelayedType> of(Object value) {
        String name = value instanceof Enum<?> constant
                ? constant.getDeclaringClass().getName() + "#" + constant.name()
                : value.getClass().getName();
        return REGISTRY.number(name).map(RelayedType::numbered);
    }

    static RelayedType numbered(int number) {
        return LOADED.computeIfAbsent(number, RelayedType::load);
    }

    private static RelayedType load(int number) {
        try {
            String[] name = REGISTRY.name(number)
                    .orElseThrow(ClassNotFoundException::new)
                    .split("#", -1);
            Class<?> type = Class.forName(name[0]);
            if (type.isEnum()) {
                Field field = type.getField(name[1]);
                field.setAccessible(true);
                Object constant = field.get(null);
                return new RelayedType(number, List.of(), List.of(), none -> constant);
            }
            return ofRecord(number, type);
        } catch (ReflectiveOperationException newerOrRetired) {
            throw new UnknownValueException("the type " + number);
        }
    }

    static RelayedType ofRecord(int number, Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        return new RelayedType(
                number,
                components,
                components.stream().map(Handles::accessor).toList(),
                values -> Handles.make(type, values));
    }

    /** The number of components that the nodes of {@code format} know. Later ones are at the end. */
    int count(int format) {
        int count = components.size();
        while (count > 0 && isNewer(components.get(count - 1), format)) {
            count--;
        }
        return count;
    }

    private static boolean isNewer(RecordComponent component, int format) {
        Since since = component.getAnnotation(Since.class);
        return since != null && since.value() > format;
    }

    /** Writes the first {@code count} components. */
    void write(Object value, int count, ValueOutput out) {
        accessors.subList(0, count).forEach(accessor -> out.value(Handles.call(accessor, value)));
    }

    /** Reads the first {@code count} components; the others get their defaults. */
    Object read(int count, ValueInput in) {
        if (count < count(FormatFeature.OLDEST_WRITTEN) || count > components.size()) {
            throw new UnknownValueException("the type " + number);
        }
        Object[] values = new Object[components.size()];
        Arrays.setAll(values, index -> index < count ? in.value() : Kinds.absent(components.get(index)));
        return factory.apply(values);
    }
}
