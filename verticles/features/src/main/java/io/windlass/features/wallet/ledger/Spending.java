package io.windlass.features.wallet.ledger;

import java.util.List;

/** A request that moves or reserves money. */
public interface Spending {
    /** Its legs as requested; the amount is 0 where only the rows tell it. */
    List<Transfer> spent();
}
