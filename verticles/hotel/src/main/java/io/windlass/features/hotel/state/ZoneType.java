package io.windlass.features.hotel.state;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.time.DateTimeException;
import java.time.ZoneId;

/** The name of the time zone in which a hotel counts its days. */
public final class ZoneType implements FieldType<String> {
    @Override
    public Read<String> read(String name, Object raw) {
        if (raw instanceof String zone) {
            try {
                return Read.good(ZoneId.of(zone).getId());
            } catch (DateTimeException unknown) {
                // Told below.
            }
        }
        return Read.bad(INVALID_FIELD, name, name + " must be the name of a time zone");
    }

    @Override
    public Document schema() {
        return out -> out.text("type", "string");
    }
}
