package io.windlass.perf.stage;

import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A request made of the values of its fields. */
public record FieldValues(Map<Field<?>, Object> values, SharedTable shared) implements Request {
    public static FieldValues of(
            List<Field<?>> fields, Map<String, Object> members, Map<String, String> inPath, SharedTable shared) {
        Map<Field<?>, Object> values = new HashMap<>();
        for (Field<?> field : fields) {
            Object raw = members.getOrDefault(field.name(), inPath.get(field.name()));
            if (raw != null) {
                values.put(field, ((Read.Good<?>) field.read(raw)).value());
            }
        }
        return new FieldValues(values, shared);
    }

    @Override
    public int tenant() {
        return 0;
    }

    @Override
    public long timeNanos() {
        return 0;
    }

    @Override
    public <T> T get(Field<T> field) {
        return find(field).orElseThrow();
    }

    /** The cast is safe: each value was created by its field. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> Optional<T> find(Field<T> field) {
        return Optional.ofNullable((T) values.get(field));
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return type.cast(shared);
    }
}
