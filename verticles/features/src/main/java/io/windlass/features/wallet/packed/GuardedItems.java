package io.windlass.features.wallet.packed;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.PlannedCommands;
import java.util.Optional;

/** A frame of transfers whose striped payers claim their ids before it is routed. */
interface GuardedItems extends PlannedCommands<Wallets> {
    /** The transfers that a striped account pays. */
    StripedItems striped(int partitions);

    /** Answers a transfer that must not be routed. */
    void refuse(Answer answer, int index);

    @Override
    default Optional<Plan<Wallets>> before(int partitions, int first) {
        return striped(partitions).plan(first, this::refuse);
    }
}
