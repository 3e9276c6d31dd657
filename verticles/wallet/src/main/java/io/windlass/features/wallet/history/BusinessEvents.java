package io.windlass.features.wallet.history;

import io.windlass.features.wallet.accounts.AccountChange;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.HoldGroupWithdrawn;
import io.windlass.features.wallet.holds.LegsApplied;
import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.tcc.GroupWithdrawn;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the {@linkplain EventNames business events} from the logged ones. */
public final class BusinessEvents {
    private BusinessEvents() {}

    /** The types of the logged events that can stand for a business event. */
    static Set<Integer> sources(String name) {
        return switch (name) {
            case EventNames.TRANSFER_SUCCEEDED ->
                Stream.concat(Movement.POSTING.stream(), EventTypes.numbers("GroupEnded").stream())
                        .collect(Collectors.toSet());
            case EventNames.TRANSFER_REJECTED ->
                EventTypes.numbers(
                        "TransferRefused",
                        "NotedRefused",
                        "ReserveRefused",
                        "TransferEnded",
                        "GroupRefused",
                        "GroupEnded",
                        "HoldGroupRefused",
                        "HoldGroupEnded",
                        "CaptureRefused",
                        "CaptureEnded");
            case EventNames.TRANSFER_WITHDRAWN -> EventTypes.numbers("GroupWithdrawn", "HoldGroupWithdrawn");
            case EventNames.HOLD_PLACED ->
                EventTypes.numbers("HoldPlaced", "HoldAnswered", "HoldGroupMoved", "PartEnded");
            case EventNames.HOLD_REJECTED -> EventTypes.numbers("HoldRefused", "HoldTried", "HoldAnswered");
            case EventNames.HOLD_CAPTURED -> EventTypes.numbers("HoldCaptured", "HoldGroupMoved", "PartEnded");
            case EventNames.HOLD_VOIDED -> EventTypes.numbers("HoldVoided", "HoldGroupMoved", "PartEnded");
            case EventNames.ACCOUNT_LIMIT_CHANGED -> EventTypes.numbers("LimitSet", "CustomerMade");
            case EventNames.HOLD_EXPIRED -> EventTypes.numbers("HoldExpired");
            default -> EventTypes.numbers("AccountOpened", "AccountFrozen", "AccountUnfrozen", "AccountClosed");
        };
    }

    /** The business events of a logged one. Over all partitions each comes once. */
    public static List<BusinessEvent> of(Event<Wallets> event, Moment moment, Wallets state) {
        if (event instanceof Transferred plain) {
            // A sink asks this for every transfer, on the loop.
            return List.of(transfer(
                    EventNames.TRANSFER_SUCCEEDED,
                    plain.transfer(state),
                    state.currency(plain.currency()),
                    0,
                    Optional.empty()));
        }
        return of(event, Movement.completed(event, state), moment, state);
    }

    /**
     * The event as the user of an account may see it: without an operator's reason, and unless another payer was
     * refused.
     */
    static Optional<BusinessEvent> forUser(BusinessEvent told, String accountId) {
        if (told.data() instanceof WithReason reasoned) {
            return Optional.of(new BusinessEvent(told.name(), told.tenant(), told.subjects(), reasoned.rest));
        }
        boolean isRefusal =
                told.name().equals(EventNames.TRANSFER_REJECTED) || told.name().equals(EventNames.HOLD_REJECTED);
        return Optional.of(told)
                .filter(any -> !isRefusal || told.subjects().get(0).equals(accountId));
    }

    private record WithReason(Document rest, String reason) implements Document {
        @Override
        public void write(DocumentWriter out) {
            rest.write(out);
            out.text("reason", reason);
        }
    }

    /** Those that concern one account. A movement comes where it is posted to that account. */
    static List<BusinessEvent> of(Event<Wallets> event, String accountId, Moment moment, Wallets state) {
        List<Movement> own = Movement.posted(event, state).stream()
                .filter(one -> one.change(accountId) != 0)
                .toList();
        return of(event, own, moment, state).stream()
                .filter(one -> one.subjects().contains(accountId))
                .toList();
    }

    private static List<BusinessEvent> of(
            Event<Wallets> event, List<Movement> movements, Moment moment, Wallets state) {
        if (event instanceof GroupWithdrawn group) {
            return withdrawn(group.open().group().first());
        }
        if (event instanceof HoldGroupWithdrawn group) {
            return withdrawn(group.open().group().first());
        }
        List<BusinessEvent> all = new ArrayList<>();
        if (event instanceof AccountEvent account) {
            ofAccount(account, moment, state).ifPresent(all::add);
            return all;
        }
        List<HoldDocument> holds = holds(event, moment, state);
        holds.stream().filter(hold -> hold.status() == Hold.Status.HELD).forEach(hold -> all.add(hold(hold)));
        for (Movement moved : movements) {
            all.add(transfer(
                    EventNames.TRANSFER_SUCCEEDED,
                    moved.transfer(),
                    state.currency(moved.transfer().currency()),
                    moved.leg(),
                    Optional.empty()));
        }
        holds.stream()
                .filter(hold -> hold.status() != Hold.Status.HELD && hold.status() != Hold.Status.CAPTURED)
                .forEach(hold -> all.add(hold(hold)));
        // These come last, because released positions count the rows before them.
        holds.stream().filter(hold -> hold.status() == Hold.Status.CAPTURED).forEach(hold -> all.add(hold(hold)));
        if (movements.isEmpty()) {
            Transaction.of(event, state, moment)
                    .filter(found -> found.failure().isPresent())
                    .ifPresent(refused -> all.addAll(ofPayment(refused)));
        }
        return all;
    }

    /** The first payer and the id name a group. */
    private static List<BusinessEvent> withdrawn(Transfer first) {
        String payer = first.from().text();
        return List.of(new BusinessEvent(EventNames.TRANSFER_WITHDRAWN, first.tenant(), List.of(payer), out -> {
            out.text("transaction_id", first.id().words());
            out.text("status", "WITHDRAWN");
            out.text("from_account", payer);
            WalletDocuments.note(out, first.note());
        }));
    }

    private static BusinessEvent transfer(
            String name, Transfer transfer, Currency money, int leg, Optional<WalletRejection> why) {
        return new BusinessEvent(
                name,
                transfer.tenant(),
                List.of(transfer.from().text(), transfer.to().text()),
                out -> {
                    out.text("transaction_id", transfer.id().words());
                    out.text("status", why.isEmpty() ? "SUCCEEDED" : "REJECTED");
                    WalletDocuments.payment(out, transfer, money);
                    out.number("leg", leg);
                    WalletDocuments.note(out, transfer.note());
                    why.ifPresent(one -> out.text("code", one.code()));
                });
    }

    /** The holds that an event has placed, as they began, and those that it has ended or refused. */
    private static List<HoldDocument> holds(Event<Wallets> event, Moment moment, Wallets state) {
        if (event instanceof HoldEvent hold) {
            return hold.document(state, moment) instanceof HoldDocument shown
                            && (hold.placing().isPresent()
                                    ? shown.status() != Hold.Status.PENDING
                                    : shown.status() != Hold.Status.HELD)
                    ? List.of(shown)
                    : List.of();
        }
        List<HoldDocument> holds = new ArrayList<>();
        for (LegsApplied.HoldChange change :
                LegsApplied.of(event).map(LegsApplied::holds).orElse(List.of())) {
            if (change.isNew()) {
                holds.add(HoldDocument.of(change.hold().asPlaced(), Hold.Status.HELD, state, moment)
                        .with(change.remark()));
            }
            if (change.status() != Hold.Status.HELD) {
                holds.add(HoldDocument.of(change.hold(), change.status(), state, moment)
                        .with(change.remark()));
            }
        }
        return holds;
    }

    private static BusinessEvent hold(HoldDocument hold) {
        String name = switch (hold.status()) {
            case CAPTURED -> EventNames.HOLD_CAPTURED;
            case VOIDED -> EventNames.HOLD_VOIDED;
            case EXPIRED -> EventNames.HOLD_EXPIRED;
            case REJECTED -> EventNames.HOLD_REJECTED;
            default -> EventNames.HOLD_PLACED;
        };
        Hold.Terms terms = hold.hold().terms();
        return new BusinessEvent(name, terms.tenant(), List.of(terms.from(), terms.to()), hold);
    }

    /** The other stripes of an account repeat the events of its home stripe. */
    private static Optional<BusinessEvent> ofAccount(AccountEvent event, Moment moment, Wallets state) {
        if (event instanceof AccountEvent.AccountOpened opened) {
            return account(
                    EventNames.ACCOUNT_OPENED,
                    opened.handle(),
                    opened.opening().kind(),
                    Balances.opened(opened.opening().overdraftLimit()),
                    out -> out.object("metadata", opened.opening().metadata()),
                    moment,
                    state);
        }
        String name;
        switch (event) {
            case AccountEvent.AccountFrozen _ -> name = EventNames.ACCOUNT_FROZEN;
            case AccountEvent.AccountUnfrozen _ -> name = EventNames.ACCOUNT_UNFROZEN;
            case AccountEvent.AccountClosed _ -> name = EventNames.ACCOUNT_CLOSED;
            case AccountEvent.LimitSet _, AccountEvent.CustomerMade _ -> name = EventNames.ACCOUNT_LIMIT_CHANGED;
            default -> {
                return Optional.empty();
            }
        }
        AccountChange change = ((AccountEvent.Changed) event).change();
        AccountKind kind = state.profile(change.handle()).kind();
        return account(name, change.handle(), kind, change.after(), direction(event), moment, state)
                .map(told -> new BusinessEvent(name, told.tenant(), told.subjects(), withReason(told.data(), event)));
    }

    /** The members that a client has sent with a freeze or with its end. */
    static Document reason(Event<Wallets> event) {
        return withReason(direction(event), event);
    }

    private static Document direction(Event<Wallets> event) {
        return event instanceof AccountEvent.AccountFrozen frozen
                ? out -> out.text("direction", frozen.direction().word())
                : out -> {};
    }

    private static Document withReason(Document rest, Event<Wallets> event) {
        if (event instanceof AccountEvent.AccountFrozen frozen) {
            return new WithReason(rest, frozen.reason());
        }
        return event instanceof AccountEvent.AccountUnfrozen unfrozen ? new WithReason(rest, unfrozen.reason()) : rest;
    }

    private static Optional<BusinessEvent> account(
            String name, long handle, AccountKind kind, Balances now, Document rest, Moment moment, Wallets state) {
        AccountProfile profile = state.profile(handle);
        if (state.stripes().isAway(profile.name(), moment)) {
            return Optional.empty();
        }
        String accountId = state.idOf(profile);
        Currency money = state.currency(profile.currency());
        return Optional.of(new BusinessEvent(name, profile.tenant(), List.of(accountId), out -> {
            out.text("account_id", accountId);
            out.text("currency", money.code());
            out.text("kind", kind.word());
            out.text("state", now.state().name());
            out.text("overdraft_limit", money.format(now.overdraftLimit()));
            rest.write(out);
        }));
    }

    /** The events of a payment: one for each leg, or its refusal. A pending one has none. */
    static List<BusinessEvent> ofPayment(Transaction payment) {
        if (payment.hasMoved()) {
            return payment.legs().stream()
                    .map(leg -> transfer(
                            EventNames.TRANSFER_SUCCEEDED, leg.transfer(), leg.money(), leg.leg(), Optional.empty()))
                    .toList();
        }
        return payment.failure().stream()
                .map(no -> transfer(
                        EventNames.TRANSFER_REJECTED,
                        payment.failed().transfer(),
                        payment.failed().money(),
                        no.leg(),
                        Optional.of(no.denial().why())))
                .toList();
    }
}
