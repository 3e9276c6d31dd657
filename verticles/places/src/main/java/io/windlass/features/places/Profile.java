package io.windlass.features.places;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.UserSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A business's members of format 3. Answers leave out those that the owner has not given. */
record Profile(
        @Property(
                value = "All its categories, for searches; up to 64 characters each.",
                example = "cafe",
                max = 10,
                omitted = true)
        Optional<List<String>> categories,

        @Property(value = "The phone number.", example = "+43 1 5333763", min = 1, max = 100, omitted = true)
        Optional<String> phone,

        @Property(
                value = "The URL of its site.",
                example = "https://cafe.example",
                pattern = "^https?://[^\\x00-\\x20\\x7f]+$",
                max = 500,
                omitted = true)
        Optional<String> website,

        @Property(
                value = "Application-defined strings.",
                example = "{\"wifi\":\"yes\"}",
                type = Metadata.Type.class,
                omitted = true)
        Optional<Metadata> metadata) {
    static final Profile NONE = new Profile(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    static final RecordTable<Business.Id, Row> ROWS = RecordTable.of("business-profiles", Business.Id.class, Row.class);

    /**
     * The profile of a business, unless it is {@link #NONE}.
     *
     * @param ownMembers the members of the metadata that only its owner has written
     */
    record Row(
            Business.Id id,
            Profile profile,
            @Since(UserSettings.FORMAT) List<String> ownMembers) {}

    /** The metadata by name. */
    Map<String, String> members() {
        Map<String, String> members = new LinkedHashMap<>();
        metadata.ifPresent(all -> all.entries().forEach(entry -> members.put(entry.name(), entry.value())));
        return members;
    }

    /** Returns a copy with this metadata, unless there is none. */
    Profile with(Map<String, String> members) {
        return members.isEmpty() ? this : new Profile(categories, phone, website, Optional.of(Metadata.of(members)));
    }
}
