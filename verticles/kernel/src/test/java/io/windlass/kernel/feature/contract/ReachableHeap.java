package io.windlass.kernel.feature.contract;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Measures the objects that a root reaches through instance fields, as a JVM with compressed references lays them out.
 * Of a JDK class that is closed to reflection, it follows only the elements.
 */
public final class ReachableHeap {
    private static final int HEADER_BYTES = 12;
    private static final int ARRAY_HEADER_BYTES = 16;
    private static final Map<Class<?>, Integer> WIDTHS =
            Map.of(long.class, 8, double.class, 8, short.class, 2, char.class, 2, byte.class, 1, boolean.class, 1);

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ArrayDeque<Reached> waiting = new ArrayDeque<>();
    private final Map<Class<?>, Shape> shapes = new HashMap<>();
    private final Map<String, Long> byField = new HashMap<>();
    private final Predicate<Class<?>> isLeftOut;
    private long bytes;

    private record Reached(Object object, String field) {}

    private record Shape(int bytes, List<Field> references, boolean isClosed) {}

    /** Walks from {@code root}, and stops at the classes that are left out. */
    public ReachableHeap(Object root, Predicate<Class<?>> isLeftOut) {
        this.isLeftOut = isLeftOut;
        reach(root, "root");
        while (!waiting.isEmpty()) {
            Reached next = waiting.remove();
            long size = ((next.object.getClass().isArray() ? visitArray(next) : visitObject(next)) + 7) & -8;
            bytes += size;
            byField.merge(next.field, size - unusedBytes(next.object), Long::sum);
        }
    }

    public long bytes() {
        return bytes;
    }

    /** The same without the zeros in byte arrays, so that a leak shows before it fills a chunk. */
    public long usedBytes() {
        return byField.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The change of the used bytes behind each field of our own classes. */
    public Map<String, Long> growthSince(ReachableHeap earlier) {
        Map<String, Long> growth = new TreeMap<>(byField);
        earlier.byField.forEach((field, size) -> growth.merge(field, -size, Long::sum));
        growth.values().removeIf(size -> size == 0);
        return growth;
    }

    private void reach(Object object, String field) {
        boolean isCode = object instanceof Class<?> || object instanceof ClassLoader || object instanceof Thread;
        if (object != null && !isCode && !isLeftOut.test(object.getClass()) && seen.add(object)) {
            waiting.add(new Reached(object, field));
        }
    }

    private long visitArray(Reached array) {
        if (array.object instanceof Object[] elements) {
            Arrays.stream(elements).forEach(element -> reach(element, array.field));
        }
        return ARRAY_HEADER_BYTES
                + (long) Array.getLength(array.object)
                        * width(array.object.getClass().getComponentType());
    }

    private long visitObject(Reached one) {
        Class<?> type = one.object.getClass();
        Shape shape = shapes.computeIfAbsent(type, ReachableHeap::shape);
        boolean isNamed = type.getName().startsWith("io.windlass") && !type.isRecord() && !type.isHidden();
        for (Field field : shape.references) {
            try {
                reach(field.get(one.object), isNamed ? type.getSimpleName() + "." + field.getName() : one.field);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
        if (shape.isClosed) {
            reach(elements(one.object), one.field);
        }
        return shape.bytes;
    }

    private static Object elements(Object closed) {
        if (closed instanceof Map<?, ?> map) {
            return new HashMap<>(map);
        }
        if (closed instanceof AtomicReference<?> reference) {
            return reference.get();
        }
        return closed instanceof Collection<?> all ? all.toArray() : closed;
    }

    private static Shape shape(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> level = type; level != null; level = level.getSuperclass()) {
            fields.addAll(List.of(level.getDeclaredFields()));
        }
        fields.removeIf(field -> Modifier.isStatic(field.getModifiers()));
        int size = HEADER_BYTES
                + fields.stream().mapToInt(field -> width(field.getType())).sum();
        fields.removeIf(field -> field.getType().isPrimitive());
        boolean isClosed = fields.removeIf(field -> !field.trySetAccessible());
        return new Shape(size, fields, isClosed);
    }

    private static int width(Class<?> type) {
        return WIDTHS.getOrDefault(type, Integer.BYTES);
    }

    private static int unusedBytes(Object object) {
        int zeros = 0;
        if (object instanceof byte[] array) {
            for (byte element : array) {
                zeros += element == 0 ? 1 : 0;
            }
        }
        return zeros;
    }
}
