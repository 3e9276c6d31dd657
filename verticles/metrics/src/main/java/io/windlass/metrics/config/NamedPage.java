package io.windlass.metrics.config;

import io.windlass.kernel.field.PlainText;
import io.windlass.kernel.record.Pages;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A page of the names of definitions. Without a {@code limit} it has all of them. */
public record NamedPage(List<String> names, Optional<String> next) {
    /** The page of {@code all} that the parameters {@code limit} and {@code cursor} select. */
    public static NamedPage of(Collection<String> all, Function<String, List<String>> parameters) {
        Optional<Long> wanted = parameters.apply("limit").stream()
                .findFirst()
                .map(text -> PlainText.whole(text).orElse(0L));
        if (wanted.filter(limit -> limit < 1 || limit > 1_000).isPresent()) {
            throw AlertingException.invalid("limit must be a whole number from 1 to 1000");
        }
        int limit = wanted.map(Long::intValue).orElse(all.size());
        Optional<String> cursor = parameters.apply("cursor").stream().findFirst();
        List<String> first = Pages.<String>first(all::forEach, name -> name, Optional.empty(), cursor, limit);
        return new NamedPage(first.stream().limit(limit).toList(), Pages.next(first, limit, name -> name));
    }

    /** The body of an answer that has {@code items} as its {@code member}. */
    public Map<String, Object> body(String member, List<?> items) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put(member, items);
        body.put("next_cursor", next.isPresent() ? next.get() : Json.MAPPER.nullNode());
        return body;
    }

    /** The body of an answer that has the definition of each name in its {@code member}. */
    public Map<String, Object> body(String member, Function<String, ?> shown) {
        return body(member, names.stream().map(shown).toList());
    }
}
