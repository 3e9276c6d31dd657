package io.windlass.features.places;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Optional;

/** The name of a time zone. */
final class TimeZoneType implements FieldType<String> {
    @Override
    public Read<String> read(String name, Object raw) {
        return raw instanceof String zone && zone(zone).isPresent()
                ? Read.good(zone)
                : Read.bad(INVALID_FIELD, name, name + " must be the name of a time zone");
    }

    @Override
    public Document schema() {
        return out -> out.text("type", "string");
    }

    /** Looks up a time zone by name. */
    static Optional<ZoneId> zone(String name) {
        try {
            return Optional.of(ZoneId.of(name));
        } catch (DateTimeException unknown) {
            return Optional.empty();
        }
    }
}
