package io.windlass.metrics.alerting;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Keeps what a tenant's entries mean, so that each text is parsed once. Thread-safe. */
final class Parsed {
    private final Map<String, Map<String, Result>> slots = new ConcurrentHashMap<>();

    private record Result(Object source, Optional<?> value) {}

    /**
     * The values of {@code sources}, in a map of the caller's own.
     *
     * @param slot names the reader, whose values must be immutable
     * @param reader gives nothing for a source that is to be left out
     */
    @SuppressWarnings("unchecked")
    <S, T> Map<String, T> all(String slot, Map<String, S> sources, BiFunction<String, S, Optional<T>> reader) {
        Map<String, Result> before = slots.getOrDefault(slot, Map.of());
        Map<String, Result> after = new HashMap<>();
        Map<String, T> values = new TreeMap<>();
        sources.forEach((name, source) -> {
            Result result = before.get(name);
            if (result == null || !result.source().equals(source)) {
                result = new Result(source, reader.apply(name, source));
            }
            after.put(name, result);
            result.value().ifPresent(value -> values.put(name, (T) value));
        });
        slots.put(slot, after);
        return values;
    }
}
