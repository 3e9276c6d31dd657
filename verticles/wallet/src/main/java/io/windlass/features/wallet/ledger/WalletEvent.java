package io.windlass.features.wallet.ledger;

import io.windlass.kernel.record.DescribedEvent;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.Optional;

/**
 * The events of the wallet.
 *
 * <p>Numbers 0x0181 to 0x01FF, never reused; every layout is little-endian, drawn in the class that
 * has it and guarded by a golden file.
 */
public interface WalletEvent extends DescribedEvent<Wallets> {
    int TRANSFERRED = 0x0186;
    int TRANSFER_REFUSED = 0x0187;
    int TRANSFER_NOTED = 0x0196;

    @Override
    default List<Notice> notices(Wallets committed, Moment moment) {
        return committed.notices(this, moment);
    }

    @Override
    default List<BusinessEvent> businessEvents(Wallets state, Moment moment) {
        return state.businessEvents(this, moment);
    }

    /** The reason, if the partition of the payer has refused a single transfer or hold. */
    default Optional<Denial> denied() {
        return Optional.empty();
    }
}
