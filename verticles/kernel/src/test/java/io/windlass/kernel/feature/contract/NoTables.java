package io.windlass.kernel.feature.contract;

import io.windlass.kernel.endpoint.SharedTable;

/** An edge that knows no shared table. */
public record NoTables() implements SharedTable.Source {
    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return null;
    }
}
