package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import java.util.List;

/** A request that moves or reserves money. */
public interface Spending {
    /** Its legs as requested; the amount is 0 where only the rows tell it. */
    List<Transfer> spent();

    default boolean names(Id128 account) {
        return spent().stream()
                .anyMatch(leg ->
                        leg.from().name().equals(account) || leg.to().name().equals(account));
    }

    /** The one of them that has {@code index} in the request. */
    default Transfer spentBy(int index) {
        return spent().get(index);
    }
}
