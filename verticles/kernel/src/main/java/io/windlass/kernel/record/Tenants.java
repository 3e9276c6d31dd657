package io.windlass.kernel.record;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Finds the tenant of a record: its first {@code int} named {@code tenant}, at any depth. */
public final class Tenants {
    /** The getters that lead to the tenant; none if there is no tenant. */
    private static final ClassValue<List<MethodHandle>> PATHS = new ClassValue<>() {
        @Override
        protected List<MethodHandle> computeValue(Class<?> type) {
            return path(type);
        }
    };

    private Tenants() {}

    static boolean exist(Class<?> type) {
        return !PATHS.get(type).isEmpty();
    }

    public static OptionalInt of(Object record) {
        Object value = record;
        for (MethodHandle getter : PATHS.get(record.getClass())) {
            value = Handles.call(getter, value);
        }
        return value instanceof Integer tenant ? OptionalInt.of(tenant) : OptionalInt.empty();
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<MethodHandle> path(Class<?> type) {
        if (!type.isRecord()) {
            return List.of();
        }
        for (RecordComponent component : type.getRecordComponents()) {
            List<MethodHandle> path = new ArrayList<>(PATHS.get(component.getType()));
            boolean isTenant =
                    component.getType() == int.class && component.getName().equals("tenant");
            if (isTenant || !path.isEmpty()) {
                path.add(0, Handles.accessor(component));
                return path;
            }
        }
        return List.of();
    }
}
