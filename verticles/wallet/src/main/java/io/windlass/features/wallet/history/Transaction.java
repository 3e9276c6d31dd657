package io.windlass.features.wallet.history;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.holds.CaptureEvent;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.holds.HoldGroupEvent;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.holds.OpenHoldGroup;
import io.windlass.features.wallet.ledger.AccountId;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.NotedRefused;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.TransferRefused;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.TransferEnded;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.saga.ReserveRefused;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The record of a payment, be it a transfer, a capture or a group: its legs, its state and its reversed sums.
 *
 * @param scope the scope of its id
 * @param head its first leg, with its note
 * @param legs those that have moved money; the requested transfers if it has not succeeded
 * @param confirms the events of other parts that have the legs, which {@link #with} adds
 */
public record Transaction(
        Id128 scope,
        Part head,
        Status status,
        Optional<FailedLeg> failure,
        boolean isGroup,
        List<Part> legs,
        List<Moment> confirms,
        Moment moment) {
    /** ISO 4217's code for no currency: that of a refused capture whose payer does not exist. */
    private static final Currency NO_CURRENCY = Currency.of(0, "XXX", 999, 0, 0, 0);

    private static final int KEY_BYTES = 40;

    /** The outcome so far. */
    public enum Status {
        SUCCEEDED,
        PENDING,
        REJECTED
    }

    /** A leg, with the money that has gone back from it. */
    public record Part(Transfer transfer, int leg, Currency money, Reversal reversal) {
        static Part of(Transfer transfer, int leg, Wallets state) {
            Currency money = state.findCurrency(transfer.currency())
                    .or(() -> Optional.of(payer(transfer, state))
                            .filter(payer -> payer != 0)
                            .map(payer -> state.currency(state.currencyOf(payer))))
                    .orElse(NO_CURRENCY);
            return new Part(transfer, leg, money, WalletDocuments.NOTHING);
        }

        /** A new event cannot wait for a file, and its payer's id leads here. */
        private static long payer(Transfer transfer, Wallets state) {
            String routed =
                    state.prefixes.routed(transfer.tenant(), transfer.from().text());
            return state.heritage().forks().keeps(Route.of(transfer.tenant(), routed))
                    ? state.handleOf(transfer.from().name())
                    : state.heritage().handleOf(transfer.from().name());
        }

        /**
         * The amount that was left to reverse before the reversal {@code id}, which may be
         * repeated.
         */
        public long restBefore(CommandId id) {
            return transfer.amount()
                    - reversal.amount()
                    + reversal.newest().stream()
                            .filter(one -> one.id().value().equals(id.value()))
                            .mapToLong(Reversal.Part::amount)
                            .sum();
        }

        private boolean isShownTo(Principal reader) {
            return reader.may(
                            Wallets.SYSTEM, Endpoint.Scope.READ, transfer.from().text())
                    || reader.may(
                            Wallets.SYSTEM, Endpoint.Scope.READ, transfer.to().text());
        }

        /** This leg, or one of {@code payer} without a receiver if {@code reader} may not read its accounts. */
        private Part seenBy(Principal reader, String payer) {
            if (isShownTo(reader)) {
                return this;
            }
            int tenant = transfer.tenant();
            Transfer empty = new Transfer(
                    transfer.id(),
                    tenant,
                    AccountId.of(tenant, payer),
                    AccountId.of(tenant, ""),
                    0,
                    transfer.currency(),
                    transfer.note());
            return new Part(empty, leg, money, reversal);
        }

        private Document document() {
            return out -> {
                WalletDocuments.leg(leg, transfer, money).write(out);
                out.text("reversed", money.format(reversal.amount()));
                transfer.note().own().ifPresent(own -> {
                    out.text("description", own.description());
                    out.object("metadata", own.metadata());
                });
            };
        }
    }

    public boolean hasMoved() {
        return status == Status.SUCCEEDED;
    }

    /** The key under which the reversals of a leg are counted. */
    public Id128 key(Part part) {
        return Hashes.sha256Of128(new Sink(KEY_BYTES)
                .u128(scope)
                .u128(head.transfer.id().value())
                .u32(part.leg)
                .toBytes());
    }

    /** The row with the reversals of a leg. A single transfer has it under its own id. */
    Reversal.Id reversalsOf(Part part) {
        return !isGroup && scope.equals(head.transfer.from().name())
                ? new Reversal.Id(scope, head.transfer.id().value())
                : Reversal.Id.of(key(part));
    }

    /** The leg that was refused, or the first one if that has no amount of its own. */
    Part failed() {
        int leg = failure.orElseThrow().leg();
        return legs.stream().filter(part -> part.leg == leg).findFirst().orElse(head);
    }

    /** Returns a copy with {@code newLegs}, in the order of the request. */
    Transaction with(List<Part> newLegs) {
        return new Transaction(
                scope,
                head,
                status,
                failure,
                isGroup,
                newLegs.stream().sorted(Comparator.comparingInt(Part::leg)).toList(),
                List.of(),
                moment);
    }

    /**
     * Renders it as a transfer. The sums of a group are those that {@code payer} pays in one
     * currency. It has the legs with an account that {@code reader} may read.
     */
    public Document document(String payer, Principal reader) {
        List<Part> own = legs.stream()
                .filter(part -> part.transfer.from().text().equals(payer))
                .toList();
        Part first = own.isEmpty() ? head.seenBy(reader, payer) : own.get(0);
        List<Part> paid =
                own.stream().filter(part -> part.money.equals(first.money)).toList();
        Reversal reversal = new Reversal(
                first.reversal.id(),
                paid.stream().mapToLong(part -> part.reversal.amount()).sum(),
                paid.stream().flatMap(part -> part.reversal.newest().stream()).toList());
        Transfer shown = first.transfer
                .with(paid.stream().mapToLong(part -> part.transfer.amount()).sum())
                .with(head.transfer.note());
        List<Document> rows = legs.stream()
                .filter(part -> part.isShownTo(reader))
                .map(Part::document)
                .toList();
        return WalletDocuments.transfer(shown, status.name(), first.money, moment, reversal, out -> {
            failure.ifPresent(no -> out.text("code", no.denial().why().code()));
            if (isGroup) {
                failure.ifPresent(no -> out.number("leg", no.leg()));
            }
            out.list("legs", rows);
        });
    }

    /** Renders a single transfer for a reader of its payer. */
    public Document document() {
        return document(
                head.transfer.from().text(), Principal.unrestricted(Principal.Kind.ANONYMOUS, head.transfer.tenant()));
    }

    /** A single transfer in any state, with its reversals. */
    public static Transaction ofTransfer(TransferEvent event, Wallets state, Moment moment) {
        Transfer transfer = event.transfer(state);
        Transaction found = of(event, state, moment)
                .orElseGet(() ->
                        single(transfer.from().name(), transfer, Optional.empty(), !event.hasMoved(), state, moment));
        return found.hasMoved()
                ? found.with(List.of(new Part(
                        transfer, 0, found.head.money, state.reversals().of(transfer))))
                : found;
    }

    /** The placing of a hold, which has no legs since it moves no money. */
    static Transaction ofHold(Transfer order, Wallets state, Moment moment) {
        return single(order.from().name(), order, Optional.empty(), false, state, moment)
                .with(List.of());
    }

    /** The transaction that an event begins or ends; empty for a transfer that was not refused. */
    static Optional<Transaction> of(Event<Wallets> event, Wallets state, Moment moment) {
        if (event instanceof GroupEvent group) {
            return Optional.of(ofGroup(group, state, moment));
        }
        if (event instanceof HoldGroupEvent group) {
            return Optional.of(ofHoldGroup(group, state, moment));
        }
        if (event instanceof TransferEvent transfer) {
            return refusal(transfer)
                    .map(why -> single(
                            transfer.transfer(state).from().name(),
                            transfer.transfer(state),
                            Optional.of(why),
                            false,
                            state,
                            moment));
        }
        return ofCapture(event, state, moment);
    }

    private static Optional<WalletRejection> refusal(TransferEvent event) {
        if (event instanceof TransferRefused refused) {
            return Optional.of(refused.rejection());
        }
        if (event instanceof NotedRefused refused) {
            return Optional.of(refused.denial().why());
        }
        if (event instanceof ReserveRefused refused) {
            return Optional.of(refused.rejection());
        }
        return event instanceof TransferEnded ended ? ended.cause().rejection() : Optional.empty();
    }

    private static Status status(Optional<?> failure, boolean isOpen) {
        if (isOpen) {
            return Status.PENDING;
        }
        return failure.isPresent() ? Status.REJECTED : Status.SUCCEEDED;
    }

    private static Transaction single(
            Id128 scope,
            Transfer transfer,
            Optional<WalletRejection> why,
            boolean isOpen,
            Wallets state,
            Moment moment) {
        Part only = Part.of(transfer, 0, state);
        return new Transaction(
                scope,
                only,
                status(why, isOpen),
                why.map(one -> new FailedLeg(0, new Denial(one, 0))),
                false,
                List.of(only),
                List.of(),
                moment);
    }

    /** The parts of {@code movements}. */
    static List<Part> parts(List<Movement> movements, Wallets state) {
        return movements.stream()
                .map(one -> Part.of(one.transfer(), one.leg(), state))
                .toList();
    }

    private static Transaction ofGroup(GroupEvent event, Wallets state, Moment moment) {
        Optional<FailedLeg> failure = Optional.empty();
        if (event instanceof GroupEvent.GroupRefused refused) {
            failure = Optional.of(refused.failure());
        } else if (event instanceof GroupEvent.GroupEnded ended) {
            failure = ended.open().failure();
        }
        List<Part> legs = parts(Movement.of(event.group()), state);
        return new Transaction(
                event.group().first().from().name(),
                Part.of(event.group().first(), 0, state),
                status(failure, event instanceof GroupEvent.GroupBegun),
                failure,
                event.isGroup(),
                legs,
                List.of(),
                moment);
    }

    private static Transaction ofHoldGroup(HoldGroupEvent event, Wallets state, Moment moment) {
        HoldGroup group = event.group();
        Optional<OpenHoldGroup> ended =
                event instanceof HoldGroupEvent.HoldGroupEnded end ? Optional.of(end.open()) : Optional.empty();
        Optional<FailedLeg> failure = event instanceof HoldGroupEvent.HoldGroupRefused refused
                ? Optional.of(refused.failure())
                : ended.flatMap(OpenHoldGroup::failure);
        Status status = status(failure, event instanceof HoldGroupEvent.HoldGroupBegun);
        List<Part> legs = status == Status.SUCCEEDED
                ? parts(Movement.completed(event, state), state)
                : group.legs().stream()
                        .filter(leg -> leg.op() == HoldLeg.Op.TRANSFER)
                        .map(leg -> Part.of(
                                leg.transfer(group.id(), group.tenant())
                                        .with(leg.note().within(group.note()).shown()),
                                leg.index(),
                                state))
                        .toList();
        Transfer first = event.transfer(state);
        Part head = Part.of(withReceiver(first), 0, state);
        return new Transaction(
                first.from().name(),
                head,
                status,
                failure,
                true,
                legs,
                ended.map(OpenHoldGroup::confirms).orElse(List.of()),
                moment);
    }

    /** Money that has no receiver is shown as going to its payer. */
    private static Transfer withReceiver(Transfer transfer) {
        return transfer.to().text().isEmpty()
                ? new Transfer(
                        transfer.id(),
                        transfer.tenant(),
                        transfer.from(),
                        transfer.from(),
                        transfer.amount(),
                        transfer.currency(),
                        transfer.note())
                : transfer;
    }

    private static Optional<Transaction> ofCapture(Event<Wallets> event, Wallets state, Moment moment) {
        if (event instanceof HoldEvent.HoldCaptured captured) {
            return Optional.of(
                    single(captured.hold().id().scope(), captured.paid(), Optional.empty(), false, state, moment));
        }
        if (event instanceof HoldEvent.CaptureRefused refused) {
            Hold hold = refused.hold();
            long units = refused.cause().amount().isEmpty()
                    ? hold.remaining()
                    : new BigDecimal(refused.cause().amount())
                            .movePointRight(state.scaleOf(hold.terms().currency()))
                            .longValueExact();
            return Optional.of(single(
                    hold.id().scope(),
                    refused.cause().payment(hold, units),
                    Optional.of(refused.denial().why()),
                    false,
                    state,
                    moment));
        }
        if (!(event instanceof CaptureEvent capture)) {
            return Optional.empty();
        }
        Optional<OpenHoldGroup> ended =
                capture instanceof CaptureEvent.CaptureEnded end ? Optional.of(end.open()) : Optional.empty();
        Transfer paid = ended.map(OpenHoldGroup::first).orElseGet(() -> ((CaptureEvent.CaptureBegun) capture).paid());
        HoldCommand.CaptureHold request = capture.request();
        return Optional.of(single(
                request.target().key().scope(),
                paid.with(request.note().paidBy(request.target().holdId().words())),
                ended.flatMap(OpenHoldGroup::failure).map(no -> no.denial().why()),
                ended.isEmpty(),
                state,
                moment));
    }
}
