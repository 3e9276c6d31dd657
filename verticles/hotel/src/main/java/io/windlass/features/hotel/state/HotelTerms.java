package io.windlass.features.hotel.state;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import java.util.List;

/**
 * A hotel's data of format 3.
 *
 * @param isDeleted whether it has left the catalogue; its rows stay for its reservations
 */
public record HotelTerms(Hotel.Id id, boolean isDeleted, List<Tax> taxes) {
    static final RecordTable<Hotel.Id, HotelTerms> ROWS =
            RecordTable.of("hotel-terms", Hotel.Id.class, HotelTerms.class);

    /** The taxes and fees of a hotel. */
    public record Taxes(
            Hotel.Id id, @Property("The taxes and fees.") List<Tax.Stated> taxes) implements RecordDocument {
        public static Taxes of(Hotel hotel, List<Tax> taxes) {
            return new Taxes(
                    hotel.id(),
                    taxes.stream().map(tax -> tax.stated(hotel.money())).toList());
        }
    }
}
