package io.windlass.features.wallet.history;

import io.windlass.base.wire.Decimals;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.accounts.CurrencyEvent;
import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.LegsApplied;
import io.windlass.features.wallet.holds.PlaceHold;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.CreditDecided;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.List;
import java.util.Optional;

/**
 * An event as published to external consumers.
 *
 * @param tenant the owning tenant; empty for events shared by all tenants
 * @param data the payload, with the balances of the accounts that it has touched
 */
public record EventData(Optional<Integer> tenant, Document data) {
    /** Converts an event; empty for internal events between partitions. */
    static Optional<EventData> of(Event<Wallets> event, Moment moment, Wallets state) {
        if (event instanceof TransferEvent transfer) {
            Transfer first = transfer.transfer(state);
            Document document = transfer.isGroup()
                    ? group(Transaction.of(event, state, moment).orElseThrow())
                    : transfer.document(state, moment);
            return of(event, first.tenant(), state, withHolds(document, event, moment, state));
        }
        if (event instanceof PostingEvent posted) {
            Document document = event instanceof HoldEvent hold ? hold.document(state, moment) : out -> {};
            Optional<CommandId> id = TransactionIds.of(event);
            Document shown = withHolds(
                    out -> {
                        document.write(out);
                        id.ifPresent(one -> out.text("transaction_id", one.words()));
                    },
                    event,
                    moment,
                    state);
            return posted.postings().stream()
                    .findFirst()
                    .map(posting -> state.tenantOf(posting.handle()))
                    .or(() -> placed(event).map(Transfer::tenant))
                    .flatMap(tenant -> of(event, tenant, state, shown));
        }
        if (event instanceof CreditDecided credit) {
            Transfer transfer = credit.transfer(state);
            String status = credit.to().isPresent() ? "CREDITED" : "REFUSED";
            Document document = WalletDocuments.under(status, transfer, state, moment);
            return of(event, transfer.tenant(), state, document);
        }
        if (event instanceof AccountEvent.Changed changed) {
            Document account = answer(event, moment, state);
            return of(event, changed.change().tenant(), state, out -> {
                account.write(out);
                BusinessEvents.reason(event).write(out);
            });
        }
        if (event instanceof AccountEvent.AccountOpened opened) {
            return of(event, opened.opening().tenant(), state, answer(event, moment, state));
        }
        return event instanceof CurrencyEvent
                ? Optional.of(new EventData(Optional.empty(), answer(event, moment, state)))
                : Optional.empty();
    }

    private static Document group(Transaction group) {
        return out -> {
            out.text("transaction_id", group.head().transfer().id().words());
            out.text("status", group.status().name());
            group.failure().ifPresent(no -> out.text("code", no.denial().why().code()));
        };
    }

    /** The hold that another partition has accepted; that event changes no account. */
    private static Optional<Transfer> placed(Event<Wallets> event) {
        return event instanceof HoldEvent hold && event instanceof EndingEvent
                ? hold.placing().map(PlaceHold::order)
                : Optional.empty();
    }

    /**
     * Returns one notice per affected account, keyed by account id. A refusal affects no account
     * and is keyed by the payer.
     */
    public static List<Notice> notices(Event<Wallets> event, Moment moment, Wallets state) {
        Optional<EventData> told = of(event, moment, state);
        Optional<Integer> tenant = told.flatMap(EventData::tenant);
        if (tenant.isEmpty()) {
            return List.of();
        }
        Document data = told.get().data;
        return accounts(event, state).stream()
                .map(account -> new Notice(tenant.get(), account, data, Optional.empty()))
                .toList();
    }

    private static List<String> accounts(Event<Wallets> event, Wallets state) {
        List<AccountStep> steps = AccountStep.all(event);
        if (steps.isEmpty() && event instanceof TransferEvent refused) {
            return List.of(refused.transfer(state).from().text());
        }
        if (steps.isEmpty()) {
            return placed(event).map(order -> order.from().text()).stream().toList();
        }
        return steps.stream().map(step -> state.idOf(step.handle())).toList();
    }

    /** Appends the holds that the legs of a group have placed, captured or voided, if any. */
    private static Document withHolds(Document document, Event<Wallets> event, Moment moment, Wallets state) {
        Optional<LegsApplied> applied = LegsApplied.of(event);
        if (applied.isEmpty() || applied.get().holds().isEmpty()) {
            return document;
        }
        List<HoldDocument> holds = applied.get().holds().stream()
                .map(one ->
                        HoldDocument.of(one.hold(), one.status(), state, moment).with(one.remark()))
                .toList();
        return out -> {
            document.write(out);
            out.list("holds", holds);
        };
    }

    private static Document answer(Event<Wallets> event, Moment moment, Wallets state) {
        return ((Answer.Accepted) event.answer(state, moment)).document();
    }

    /** Appends the posted balances of the affected accounts to {@code document}. */
    private static Optional<EventData> of(Event<Wallets> event, int tenant, Wallets state, Document document) {
        List<Document> balances = RowNotFetchedException.readEach(AccountStep.all(event), step -> balance(step, state));
        Document data = out -> {
            document.write(out);
            out.list("balances", balances);
        };
        return Optional.of(new EventData(Optional.of(tenant), data));
    }

    private static Document balance(AccountStep step, Wallets state) {
        String accountId = state.idOf(step.handle());
        int scale = state.scaleOf(state.currencyOf(step.handle()));
        return out -> {
            out.text("account_id", accountId);
            out.text("posted", Decimals.format(step.posted(), scale));
        };
    }
}
