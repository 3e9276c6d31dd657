package io.windlass.features.payment.legacy;

import io.windlass.features.payment.charges.Income;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.state.Correction;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Purpose;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** The corrections that older logs have in the event {@code Resolved}. */
public final class EarlyCorrections {

    private EarlyCorrections() {}

    /** Books an unbooked charge with the result {@code how}, or else the whole difference. */
    public static void replay(Payments state, Mismatch mismatch, String how, Moment moment) {
        Optional<Payment> unpaid =
                Correction.unbookedPayment(state, mismatch).filter(one -> mismatch.difference() == one.amount());
        if (unpaid.isPresent()) {
            new Income(state, unpaid.get(), moment).take(how);
        } else {
            String code = mismatch.money().code();
            state.ledger
                    .entry(
                            new Accounts(mismatch.id().tenant(), Psp.NONE, false),
                            mismatch.money(),
                            Purpose.of("correction"),
                            moment)
                    .move(Ledger.PROVIDER + code, Ledger.DIFFERENCES + code, mismatch.difference());
        }
    }
}
