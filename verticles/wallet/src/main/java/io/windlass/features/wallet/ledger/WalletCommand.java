package io.windlass.features.wallet.ledger;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.Outcome;

/**
 * The commands of the wallet.
 *
 * <p>Numbers 0x0101 to 0x017F, never reused; components are the layout.
 */
public interface WalletCommand extends RecordCommand<Wallets> {
    int TRANSFER = 0x0106;

    /** Ids and reversals go to files, and requests in flight are bounded. So only accounts and holds take memory. */
    @Override
    default Growth growth(Wallets decided) {
        return isOpening() ? Growth.NEW_ITEM : Growth.NONE;
    }

    /** A refusal that logs nothing. */
    static Outcome<Wallets> refused(WalletRejection rejection, Document members) {
        return Outcome.answered(Answer.rejected(rejection, members));
    }

    /** A refusal that logs nothing and has no extra fields. */
    static Outcome<Wallets> refused(WalletRejection rejection) {
        return Outcome.answered(Answer.rejected(rejection));
    }

    /** Refuses a request that an edge should have refused. */
    static Outcome<Wallets> malformed(String code, String field, String detail) {
        return Outcome.answered(new Malformed(code, field, detail));
    }
}
