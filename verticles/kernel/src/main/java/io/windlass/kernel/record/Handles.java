package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Optional;

/** Calls accessors and constructors of records, which need not be public, without reflection. */
public final class Handles {
    private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();
    private static final MethodType ONE = MethodType.methodType(Object.class, Object.class);
    private static final MethodType ALL = MethodType.methodType(Object.class, Object[].class);

    /** Made at first use: each generates classes, and making all would cost a fifth of a start. */
    private static final ClassValue<MethodHandle> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> type) {
            return constructor(type);
        }
    };

    private Handles() {}

    /** A handle that reads {@code component}. */
    public static MethodHandle accessor(RecordComponent component) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        try {
            return LOOKUP.unreflect(accessor).asType(ONE);
        } catch (IllegalAccessException e) {
            throw new Invariant("the accessor " + accessor + " cannot be called", e);
        }
    }

    /** A handle that calls the canonical constructor with an array of values. */
    private static MethodHandle constructor(Class<?> type) {
        Class<?>[] parameters = Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(parameters);
            constructor.setAccessible(true);
            return LOOKUP.unreflectConstructor(constructor)
                    .asSpreader(Object[].class, parameters.length)
                    .asType(ALL);
        } catch (ReflectiveOperationException e) {
            throw new Invariant("the constructor of " + type + " cannot be called", e);
        }
    }

    /** A handle for the record's method {@code write(Sink)}: {@code (Object, Sink) void}. */
    static MethodHandle writer(Class<?> type) {
        try {
            Method write = type.getDeclaredMethod("write", Sink.class);
            write.setAccessible(true);
            return LOOKUP.unreflect(write).asType(MethodType.methodType(void.class, Object.class, Sink.class));
        } catch (ReflectiveOperationException e) {
            throw new Invariant(type + " has a method read, but none to write", e);
        }
    }

    /**
     * A handle for the record's optional static method {@code read(Source)}: {@code (Source)
     * Object}.
     */
    static Optional<MethodHandle> reader(Class<?> type) {
        try {
            Method read = type.getDeclaredMethod("read", Source.class);
            read.setAccessible(true);
            return Optional.of(LOOKUP.unreflect(read).asType(MethodType.methodType(Object.class, Source.class)));
        } catch (NoSuchMethodException described) {
            return Optional.empty();
        } catch (IllegalAccessException e) {
            throw new Invariant("the method read of " + type + " cannot be called", e);
        }
    }

    /** Calls an accessor. */
    public static Object call(MethodHandle accessor, Object holder) {
        try {
            return accessor.invokeExact(holder);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new Invariant("an accessor of a record threw", e);
        }
    }

    /** Calls the canonical constructor of a record. */
    public static Object make(Class<?> type, Object[] values) {
        try {
            return CONSTRUCTORS.get(type).invokeExact(values);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new Invariant("the constructor of a record threw", e);
        }
    }
}
