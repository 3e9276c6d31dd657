package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Amounts;
import io.windlass.features.wallet.ledger.Currency;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Stripe;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Looks up a transfer and builds its reversal. Used for one request. */
public final class ReversalDraft {
    private final int tenant;

    private final CommandId original;
    private final CommandId id;
    private final Optional<String> amount;
    private final String description;
    private Optional<Verb.Intent<Wallets>> intent = Optional.empty();

    private ReversalDraft(Request request) {
        this.tenant = request.tenant();

        this.original = CommandId.of(request.get(WalletFields.REVERSED));
        this.id = CommandId.of(request.get(WalletFields.REVERSAL_ID));
        this.amount = request.find(WalletFields.PART);
        this.description = request.find(WalletFields.DESCRIPTION).orElse("");
    }

    public static Read<Verb.Preparation<Wallets>> read(Request request) {
        ReversalDraft draft = new ReversalDraft(request);
        Verb.Asking<Wallets> search =
                TransferSearch.of(
                        request,
                        request.get(WalletFields.FROM),
                        draft.original,
                        request.find(WalletFields.PAID),
                        draft::found);
        return Read.good(new Verb.Preparation<>(search, () -> draft.intent.orElseThrow()));
    }

    private Answer found(TransferEvent event, Wallets state, Moment moment) {
        if (event.isGroup()) {
            return Answer.rejected(WalletRejection.TRANSFER_NOT_FOUND);
        }
        return event.hasMoved()
                ? draw(state, event.transfer(state), moment)
                : Answer.rejected(WalletRejection.TRANSFER_NOT_SETTLED);
    }

    /** Money goes back through the stripes of the partition that has the original. */
    private Route route(Wallets state, Transfer reversal, int partition) {
        String from = reversal.from().text();
        Optional<Stripe> receiver =
                state.stripes()
                        .find(reversal.to().name())
                        .filter(stripe -> stripe.partitionOf(tenant, from) == partition);
        return state.stripes()
                .find(reversal.from().name())
                .or(() -> receiver)
                .map(stripe -> stripe.routeTo(tenant, partition))
                .orElseGet(() -> Route.of(tenant, from, reversal.to().text()));
    }

    /** Builds the reversal. A missing amount becomes 0, which means the whole remainder. */
    private Answer draw(Wallets state, Transfer transfer, Moment moment) {
        Currency money = state.currency(transfer.currency());
        Read<Long> units =
                amount.map(text -> Amounts.positive(WalletFields.PART.name(), text, money))
                        .orElse(Read.good(0L));
        if (units instanceof Read.Bad<Long> bad) {
            return bad.why();
        }
        Note.Original reversed = new Note.Original(original, transfer.amount(), amount.isEmpty());
        Transfer reversal =
                new Transfer(
                        id,
                        tenant,
                        transfer.to(),
                        transfer.from(),
                        ((Read.Good<Long>) units).value(),
                        transfer.currency(),
                        new Note(description, Metadata.NONE, Optional.of(reversed)));
        intent =
                Optional.of(
                        new Verb.Intent<>(
                                route(state, reversal, moment.partition()),
                                new NotedTransfer(reversal),
                                partition -> new TransferAcross(reversal, partition, true)));
        return Answer.done(out -> {});
    }
}
