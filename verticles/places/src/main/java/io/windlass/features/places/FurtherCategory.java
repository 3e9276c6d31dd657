package io.windlass.features.places;

import io.windlass.kernel.record.RecordTable;
import java.util.List;
import java.util.Optional;

/**
 * Puts a business into the indexes of a category besides its main one. Indexes cannot read lists or
 * other rows, so the row repeats what they need.
 *
 * @param place see {@link Coordinates#packed}
 * @param hoursNumber see {@link Business}
 */
record FurtherCategory(Key key, long place, long hoursNumber, boolean hasZone) {
    static final RecordTable<Key, FurtherCategory> ROWS =
            RecordTable.of("business-categories", Key.class, FurtherCategory.class);

    record Key(Business.Id business, long categoryNumber) {}

    /** The rows of a business. */
    static List<FurtherCategory> of(Listing listing) {
        Business business = listing.business();
        return listing.profile().categories().orElse(List.of()).stream()
                .map(category -> Business.categoryNumber(Optional.of(category)))
                .distinct()
                .filter(number -> number != business.categoryNumber())
                .map(number -> new FurtherCategory(
                        new Key(business.id(), number),
                        business.details().place().packed(),
                        business.hoursNumber(),
                        business.details().timeZone().isPresent()))
                .toList();
    }
}
