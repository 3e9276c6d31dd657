package io.windlass.features.wallet.packed;

import io.windlass.base.layout.ResultLayout;
import io.windlass.features.wallet.ledger.Refusal;
import io.windlass.features.wallet.ledger.Settled;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.saga.Begun;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.packed.PackedResults;
import io.windlass.kernel.rule.Moment;

/**
 * Writes the results of packed transfers. The first number of a result is the source's balance, the
 * second the destination's.
 *
 * @param results the result buffer
 * @param tellsTo whether the caller may read the destination's balance
 */
record TransferResults(PackedResults results, boolean tellsTo) {

    void answered(int index, Answer answer, boolean replayed) {
        if (answer instanceof Answer.Accepted accepted) {
            if (accepted.document() instanceof Settled settled) {
                done(index, settled.from(), settled.to(), settled.moment(), replayed);
            } else {
                int flags = ResultLayout.PENDING | (replayed ? ResultLayout.REPLAYED : 0);
                results.done(index, flags, ((Begun) accepted.document()).moment(), 0, 0);
            }
            return;
        }
        int code = PackedResults.code(answer, MalformedCodes::number);
        results.refused(index, code, replayed ? ResultLayout.REPLAYED : 0);
        if (answer instanceof Rejected rejected && rejected.members() instanceof Refusal refusal) {
            results.stands(index, refusal.moment());
        }
    }

    /** Notes a refusal that was logged at {@code moment}. */
    void refused(int index, WalletRejection why, Moment moment) {
        results.refused(index, why.number(), 0);
        results.stands(index, moment);
    }

    /** Notes that a transfer to another partition has begun. */
    void pending(int index, Moment moment) {
        results.done(index, ResultLayout.PENDING, moment, 0, 0);
    }

    /** Notes a success; a balance may be {@link Settled#STRIPED}. */
    void done(int index, long from, long to, Moment moment, boolean replayed) {
        boolean hasFrom = from != Settled.STRIPED;
        boolean hasTo = tellsTo && to != Settled.STRIPED;
        int known = (hasFrom ? ResultLayout.FROM_KNOWN : 0) | (hasTo ? ResultLayout.TO_KNOWN : 0);
        int flags = known | (replayed ? ResultLayout.REPLAYED : 0);
        results.done(index, flags, moment, hasFrom ? from : 0, hasTo ? to : 0);
    }
}
