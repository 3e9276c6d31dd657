package io.windlass.features.places;

import io.windlass.features.places.BusinessCommand.PutBusiness;
import io.windlass.features.places.BusinessCommand.PutBusinessWithProfile;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import java.util.List;
import java.util.Optional;

/** A request to create or replace the business with an id. */
record NamedBusiness(Business.Id id, Business.Details details, Profile profile, Derived derived) {
    /** The members that a read adds. A write takes them, so that an answer can be sent back. */
    record Derived(
            @Property(value = "Has no effect: the node derives it from the hours.", example = "true")
            Optional<Boolean> hoursUnderstood) {}

    private static final int CATEGORY_CHARS_MAX = 64;

    /** Without a profile it is the command that nodes of format 2 know. */
    Read<BusinessCommand> command() {
        if (profile.equals(Profile.NONE)) {
            return Read.good(new PutBusiness(id, details));
        }
        List<String> categories = profile.categories().orElse(List.of());
        for (int i = 0; i < categories.size(); i++) {
            if (categories.get(i).length() > CATEGORY_CHARS_MAX) {
                String name = "categories/" + i;
                String rule = " must have at most " + CATEGORY_CHARS_MAX + " characters";
                return Read.bad(FieldType.INVALID_FIELD, name, name + rule);
            }
        }
        boolean hasMain = details.category().isPresent() || categories.isEmpty();
        return Read.good(
                new PutBusinessWithProfile(id, hasMain ? details : details.withCategory(categories.get(0)), profile));
    }
}
