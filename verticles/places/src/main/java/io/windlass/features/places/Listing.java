package io.windlass.features.places;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.util.Optional;

/** A business with its profile, and the answer that shows one business. */
record Listing(Business business, Profile profile) implements Document {
    /** The members of the answer. */
    record Shown(
            Listing listing,

            @Property(value = "Whether searches can evaluate the hours, if there are any.", omitted = true)
            Optional<Boolean> hoursUnderstood)
            implements RecordDocument {}

    @Override
    public void write(DocumentWriter out) {
        // A batch picks only the id of each answer, and must not pay for parsing.
        Optional<String> hours = out instanceof PartialWriter
                ? Optional.empty()
                : business.details().hours();
        new Shown(this, hours.map(text -> business.details().openingHours().isPresent())).write(out);
    }
}
