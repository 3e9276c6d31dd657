package io.windlass.features.wallet.tcc;

import io.windlass.kernel.record.RecordTable;
import java.util.List;

/**
 * A participant's unfinished part of a group.
 *
 * @param id of the group
 * @param shares the reserved amounts
 * @param isCancelled whether the cancel arrived before the try, which must then reserve nothing
 */
public record Branch(OpenGroup.Id id, List<Share> shares, boolean isCancelled) {
    public static final RecordTable<OpenGroup.Id, Branch> ROWS =
            RecordTable.of("branches", OpenGroup.Id.class, Branch.class);
}
