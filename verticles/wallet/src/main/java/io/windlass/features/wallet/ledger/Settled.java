package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Decimals;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/**
 * The answer to a transfer that was executed.
 *
 * @param id of the transfer
 * @param from posted, of the source account after it, minor units; {@link #STRIPED} if it is
 *     striped
 * @param to likewise, of the destination account
 * @param moment where and when
 * @param scale digits behind the point of its currency
 */
public record Settled(CommandId id, long from, long to, Moment moment, int scale) implements Document {
    /** Stands for the balance of a striped account, which no single partition knows. */
    public static final long STRIPED = Long.MIN_VALUE;

    /** The answer to a transfer after which its accounts have {@code from} and {@code to}. */
    public static Answer of(Transfer transfer, long from, long to, Wallets state, Moment moment) {
        Settled settled = new Settled(
                transfer.id(),
                shown(state, transfer.from().name(), from, moment),
                shown(state, transfer.to().name(), to, moment),
                moment,
                state.scaleOf(transfer.currency()));
        if (transfer.note().original().isPresent()) {
            Document leg = WalletDocuments.leg(0, transfer, state.currency(transfer.currency()));
            return Answer.done(out -> {
                settled.write(out);
                out.list("legs", List.of(leg));
            });
        }
        return Answer.done(
                !transfer.note().is(Note.SWEEP)
                        ? settled
                        : out -> {
                            settled.write(out);
                            out.text("amount", Decimals.format(transfer.amount(), settled.scale));
                        });
    }

    /** The balance that an answer shows of the account {@code name}. */
    public static long shown(Wallets state, Id128 name, long posted, Moment moment) {
        return wasStriped(state, name, moment) ? STRIPED : posted;
    }

    /** Whether an account had stripes at an event, so that a repeated request gets its first answer. */
    public static boolean wasStriped(Wallets state, Id128 name, Moment moment) {
        return state.stripes().has(name) && !state.heritage().isOfSoleAncestor(moment);
    }

    @Override
    public void write(DocumentWriter out) {
        out.text("status", "SUCCEEDED");
        out.text("transaction_id", id.words());
        WalletDocuments.moment(out, moment);
        if (from != STRIPED) {
            out.text("from_balance", Decimals.format(from, scale));
        }
        if (to != STRIPED) {
            out.textForReaders("to_balance", Decimals.format(to, scale));
        }
    }
}
