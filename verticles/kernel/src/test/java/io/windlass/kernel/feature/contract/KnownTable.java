package io.windlass.kernel.feature.contract;

import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.table.Tables;

/** An edge that knows one shared table. */
public record KnownTable(SharedTable table) implements SharedTable.Source {
    /** Knows the table of a feature that has no rows. */
    public static <S> KnownTable empty(Feature<S> feature) {
        return new KnownTable(
                SharingFeature.sharedOf(feature, feature.state(new Tables(feature.tables()).committed())));
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return type.cast(table);
    }
}
