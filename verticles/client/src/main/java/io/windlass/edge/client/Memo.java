package io.windlass.edge.client;

import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The texts of a payment. A retry must have the same ones.
 *
 * @param description up to 200 characters, which statements show
 * @param metadata up to 16 strings
 * @param reference finds the payment; empty for none
 * @param valueDate the day on which it counts in the books, which needs the scope {@code operate}
 */
public record Memo(String description, Map<String, String> metadata, String reference, Optional<LocalDate> valueDate) {
    public Memo {
        metadata = Map.copyOf(metadata);
    }

    /** A description and metadata. */
    public Memo(String description, Map<String, String> metadata) {
        this(description, metadata, "", Optional.empty());
    }

    /** A description without metadata. */
    public Memo(String description) {
        this(description, Map.of());
    }

    /** Returns a copy with a reference, such as the id of an order. */
    public Memo withReference(String other) {
        return new Memo(description, metadata, other, valueDate);
    }

    /** Returns a copy with a value date. */
    public Memo withValueDate(LocalDate day) {
        return new Memo(description, metadata, reference, Optional.of(day));
    }

    JsonObject addTo(JsonObject request) {
        if (!reference.isEmpty()) {
            request.put("reference", reference);
        }
        valueDate.ifPresent(day -> request.put("value_date", day.toString()));
        if (!description.isEmpty()) {
            request.put("description", description);
        }
        return metadata.isEmpty()
                ? request
                : request.put("metadata", new JsonObject(new TreeMap<String, Object>(metadata)));
    }
}
