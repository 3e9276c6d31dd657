package io.windlass.features.wallet.history;

import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import java.util.Optional;

/** The times between which a request wants events; the start counts, the end does not. */
record Period(
        @Property(example = "2026-11-01T00:00:00Z") Optional<Long> fromNanos,
        @Property(example = "2027-12-01T00:00:00Z") Optional<Long> toNanos) {

    long start() {
        return fromNanos.orElse(0L);
    }

    long end() {
        return toNanos.orElse(StatementCursor.NO_END);
    }

    Read<Period> checked() {
        return start() < end()
                ? Read.good(this)
                : Read.bad(FieldType.INVALID_FIELD, "to", "to must be later than from");
    }
}
