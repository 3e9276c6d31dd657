package io.windlass.features.hotel.state;

import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.NameIndex;
import java.util.Optional;
import java.util.stream.Stream;

/** The committed hotels in the order of their ids. */
public final class HotelNames {
    private final NameIndex<Hotel> index;

    HotelNames(Records<Hotel.Id, Hotel> hotels) {
        this.index = hotels.namedBy(row -> row.id().tenant(), row -> row.id().hotelId());
    }

    /** See {@link NameIndex#after}; deleted hotels are among them. */
    public Stream<Hotel> after(int tenant, Optional<String> prefix, Optional<String> cursor) {
        return index.after(tenant, prefix, cursor);
    }
}
