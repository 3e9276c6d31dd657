package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordFollower;
import java.util.HashMap;
import java.util.Map;

/** The sum of the committed open holds of each account. */
final class HeldSums implements RecordFollower<Hold> {
    private static final long ENTRY_BYTES = 96;

    private final Map<Id128, Long> byAccount = new HashMap<>();

    long of(Id128 account) {
        return byAccount.getOrDefault(account, 0L);
    }

    @Override
    public void enters(int row, Hold hold) {
        byAccount.merge(hold.id().account(), hold.remaining(), Long::sum);
    }

    @Override
    public void leaves(int row, Hold hold) {
        byAccount.merge(hold.id().account(), -hold.remaining(), Long::sum);
        byAccount.remove(hold.id().account(), 0L);
    }

    @Override
    public long memoryBytes() {
        return ENTRY_BYTES * byAccount.size();
    }
}
