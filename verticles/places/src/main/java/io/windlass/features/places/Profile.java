package io.windlass.features.places;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

    /** The profile of a business, unless it is {@link #NONE}. */
    record Row(Business.Id id, Profile profile) {}

    /** The entries of the metadata that rate the business. */
    List<Metadata.Entry> rating() {
        return entries()
                .filter(entry -> Stream.of("rating", "review_count").anyMatch(entry.name()::equalsIgnoreCase))
                .toList();
    }

    /** Returns a copy whose metadata also has the entries {@code more}. */
    Profile with(List<Metadata.Entry> more) {
        List<Metadata.Entry> all = Stream.concat(entries(), more.stream())
                .distinct()
                .sorted(Comparator.comparing(Metadata.Entry::name))
                .toList();
        return new Profile(categories, phone, website, Optional.of(new Metadata(all)));
    }

    private Stream<Metadata.Entry> entries() {
        return metadata.stream().flatMap(all -> all.entries().stream());
    }
}
