package io.windlass.server.heap;

import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds a record from JSON members that have the names of its components. A missing number is 0. */
final class JsonRecords {
    private JsonRecords() {}

    static Object read(String className, Map<String, Object> members) {
        try {
            return value(Class.forName(className), members);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static Object value(Type type, Object json) {
        if (type instanceof ParameterizedType generic && generic.getRawType().equals(Optional.class)) {
            return Optional.ofNullable(json).map(one -> value(generic.getActualTypeArguments()[0], one));
        }
        if (json instanceof List<?> items) {
            Type item = ((ParameterizedType) type).getActualTypeArguments()[0];
            return items.stream().map(one -> value(item, one)).toList();
        }
        if (json instanceof Map<?, ?> members) {
            return construct((Class<?>) type, members);
        }
        if (type.equals(int.class) || type.equals(Integer.class) || json == null) {
            return json == null ? 0 : ((Number) json).intValue();
        }
        return json;
    }

    private static Object construct(Class<?> type, Map<?, ?> members) {
        RecordComponent[] components = type.getRecordComponents();
        try {
            Constructor<?> canonical = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            return canonical.newInstance(Stream.of(components)
                    .map(one -> value(one.getGenericType(), members.get(one.getName())))
                    .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
