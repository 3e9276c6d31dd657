package io.windlass.edge.cluster.codec;

import io.windlass.kernel.record.Kinds;
import io.windlass.kernel.record.Since;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A record class or an enum constant with its number in {@code relayed-types.tsv}. A peer can have nothing else
 * constructed.
 *
 * @param components those of a record; a constant has none
 */
record RelayedType(int number, List<RecordComponent> components, Factory factory) {
    private static final NumberedNames REGISTRY = new NumberedNames("relayed-types.tsv");
    private static final Map<Integer, RelayedType> LOADED = new ConcurrentHashMap<>();

    interface Factory {
        Object make(Object[] components) throws ReflectiveOperationException;
    }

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
                Field constant = type.getField(name[1]);
                constant.setAccessible(true);
                return new RelayedType(number, List.of(), none -> constant.get(null));
            }
            return ofRecord(number, type);
        } catch (ReflectiveOperationException newerOrRetired) {
            throw new UnknownValueException("the type " + number);
        }
    }

    static RelayedType ofRecord(int number, Class<?> type) throws NoSuchMethodException {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        components.forEach(component -> component.getAccessor().setAccessible(true));
        Constructor<?> constructor = type.getDeclaredConstructor(
                components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return new RelayedType(number, components, constructor::newInstance);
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
        try {
            for (RecordComponent component : components.subList(0, count)) {
                out.value(component.getAccessor().invoke(value));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads the first {@code count} components; the others get their defaults. */
    Object read(int count, ValueInput in) {
        if (count < count(Format3Names.FORMAT) || count > components.size()) {
            throw new UnknownValueException("the type " + number);
        }
        Object[] values = new Object[components.size()];
        Arrays.setAll(values, index -> index < count ? in.value() : Kinds.absent(components.get(index)));
        try {
            return factory.make(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
