package io.windlass.features.wallet.ledger;

import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.rule.Moment;

/**
 * The answer to a transfer that was refused permanently.
 *
 * @param members the problem's fields other than the position
 * @param moment where and when the refusal was logged
 */
public record Refusal(Document members, Moment moment) implements Document {
    /**
     * The answer to a refused transfer.
     *
     * @param available the source's available balance in minor units, if it was insufficient
     */
    public static Answer of(Transfer transfer, WalletRejection why, long available, Wallets state, Moment moment) {
        return of(TransferEvent.TRANSFERS, transfer, new Denial(why, available), state, moment);
    }

    /** The answer to a refused request under {@code /v1/<collection>}. */
    public static Answer of(String collection, Transfer transfer, Denial denial, Wallets state, Moment moment) {
        return of(transfer.instance(collection), transfer, denial, state, moment);
    }

    /** The answer to a refused request that the fields in {@code instance} identify. */
    public static Answer of(Document instance, Transfer transfer, Denial denial, Wallets state, Moment moment) {
        Currency money = state.currency(transfer.currency());
        Document members = out -> {
            instance.write(out);
            if (denial.why() == WalletRejection.INSUFFICIENT_FUNDS) {
                out.text("available", money.format(denial.available()));
                out.text("requested", money.format(transfer.amount()));
            }
        };
        return Answer.rejected(denial.why(), new Refusal(members, moment));
    }

    @Override
    public void write(DocumentWriter out) {
        members.write(out);
        out.text("position", moment.position());
    }
}
