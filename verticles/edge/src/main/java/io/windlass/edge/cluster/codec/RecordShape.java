package io.windlass.edge.cluster.codec;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The components of a record class of this server, by reflection. Immutable. */
final class RecordShape {
    private static final String OWN = "io.windlass.";
    private static final ClassValue<RecordShape> ALL = new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
            return new RecordShape(type);
        }
    };

    private final Method[] accessors;
    private final Constructor<?> constructor;
    private final int fingerprint;

    private RecordShape(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        this.accessors = Stream.of(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
        this.fingerprint = Stream.of(components)
                .map(one -> one.getName() + " " + one.getGenericType().getTypeName())
                .toList()
                .hashCode();
        try {
            this.constructor = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
        AccessibleObject.setAccessible(accessors, true);
        constructor.setAccessible(true);
    }

    static RecordShape of(Class<?> type) {
        return ALL.get(type);
    }

    /** Finds a record or an enum of this server, and loads no class of a library. */
    static Class<?> named(String name) {
        if (!name.startsWith(OWN)) {
            throw new ValueCodec.UnknownValueException(name, null);
        }
        try {
            Class<?> type = Class.forName(name, false, RecordShape.class.getClassLoader());
            if (type.isRecord() || type.isEnum()) {
                return type;
            }
        } catch (ClassNotFoundException missing) {
            throw new ValueCodec.UnknownValueException(name, missing);
        }
        throw new ValueCodec.UnknownValueException(name, null);
    }

    /** Differs when another version has other components. */
    int fingerprint() {
        return fingerprint;
    }

    void forEach(Object record, Consumer<Object> writer) {
        try {
            for (Method accessor : accessors) {
                writer.accept(accessor.invoke(record));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    Object make(Supplier<Object> reader) {
        Object[] values = new Object[accessors.length];
        Arrays.setAll(values, index -> reader.get());
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
