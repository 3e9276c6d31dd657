package io.windlass.edge.cluster.codec;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A record class or an enum constant with its number in {@code relayed-types.tsv}. A peer can have nothing else
 * constructed.
 *
 * @param accessors read the components of a record; a constant has none
 */
record RelayedType(int number, List<Method> accessors, Factory factory) {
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
            List<Method> accessors = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
            accessors.forEach(accessor -> accessor.setAccessible(true));
            Constructor<?> constructor = type.getDeclaredConstructor(
                    accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return new RelayedType(number, accessors, constructor::newInstance);
        } catch (ReflectiveOperationException newerOrRetired) {
            throw new UnknownValueException("the type " + number);
        }
    }

    void write(Object value, ValueOutput out) {
        try {
            for (Method accessor : accessors) {
                out.value(accessor.invoke(value));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    Object read(ValueInput in) {
        Object[] components = new Object[accessors.size()];
        Arrays.setAll(components, index -> in.value());
        try {
            return factory.make(components);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
