package io.windlass.features.payment.legacy;

import io.windlass.features.payment.state.HolderEntries;
import java.util.List;

/** Format 4 keeps one page, and forgets its oldest entry. */
final class ReleasedHolderEntries extends HolderEntries {
    ReleasedHolderEntries(HolderEntries today) {
        super(today);
    }

    @Override
    protected List<String> makeRoom(List<String> full, String entryId) {
        return full.subList(0, full.size() - 1);
    }
}
