package io.windlass.features.wallet.api;

import io.windlass.features.wallet.history.Transaction;
import io.windlass.features.wallet.history.TransferSearch;
import io.windlass.features.wallet.history.WantedPayment;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.orders.OwnerCheck;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.features.wallet.standing.Stripe;
import io.windlass.features.wallet.standing.TransferOwner;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Looks up a transfer, a capture or a group, and builds its reversal. Used for one request. */
final class ReversalDraft {

    private final Request request;
    private final int tenant;
    private final CommandId original;
    private final CommandId id;
    private final Optional<String> amount;
    private final List<LegAmount> amounts;
    private final Optional<Long> leg;
    private final int marks;

    private int partitions;
    private Optional<TransferOwner> owner = Optional.empty();

    /** Present once the original has been found. */
    private Optional<ReversalDate> date = Optional.empty();

    private long originalNanos;

    /** The owners that hear of a forced reversal, by their accounts. */
    private final Map<String, TransferOwner> told = new HashMap<>();

    private ReversalDraft(Request request) {
        this.request = request;
        this.tenant = request.tenant();
        this.original = CommandId.of(request.get(WalletFields.REVERSED));
        this.id = CommandId.of(request.get(WalletFields.REVERSAL_ID));
        this.amounts = request.find(LegAmount.FIELD).orElse(List.of());
        Optional<LegAmount> only = amounts.stream().findFirst().filter(any -> amounts.size() == 1);
        this.amount = only.map(LegAmount::amount).or(() -> request.find(WalletFields.PART));
        this.leg = only.map(LegAmount::leg).or(() -> request.find(WalletFields.LEG));
        this.marks = ForcedReversal.isWanted(request) ? Note.FORCED : 0;
    }

    static Read<Plan<Wallets>> read(Request request) {
        ReversalDraft draft = new ReversalDraft(request);
        if (!draft.amounts.isEmpty()
                && !(draft.agrees(WalletFields.PART, draft.amount) && draft.agrees(WalletFields.LEG, draft.leg))) {
            return Read.bad(FieldType.INVALID_FIELD, "legs", "legs takes the place of leg and amount: leave those out");
        }

        WantedPayment wanted = new WantedPayment(
                request,
                request.get(WalletFields.FROM),
                draft.original,
                request.find(WalletFields.PAID),
                request.find(WalletFields.CAPTURED));
        return ForcedReversal.checked(request, partitions -> draft.begin(wanted, partitions));
    }

    private Step<Wallets, Answer> begin(WantedPayment wanted, int count) {
        partitions = count;
        return new TransferSearch<>(wanted, new ReadPaid(), this::unlessOwned, Optional.of(this::ofParts)).begin(count);
    }

    /**
     * A transfer that has moved money, with the stripes that its partition has of both accounts.
     */
    private record Paid(
            Transfer transfer,
            Currency money,
            int partition,
            Optional<Stripe> payer,
            Optional<Stripe> receiver,
            @Since(6) long bookedAtNanos) {}

    private record ReadPaid() implements TransferSearch.Reader<Optional<Paid>> {
        @Override
        public Optional<Paid> read(TransferEvent event, Wallets state, Moment moment) {
            if (!event.hasMoved()) {
                return Optional.empty();
            }
            Transfer transfer = event.transfer(state);
            return Optional.of(new Paid(
                    transfer,
                    state.currency(transfer.currency()),
                    state.heritage().partition(moment),
                    state.stripes().find(transfer.from().name()),
                    state.stripes().find(transfer.to().name()),
                    moment.timeNanos()));
        }
    }

    private Step<Wallets, Answer> unlessOwned(Optional<Paid> paid) {
        if (paid.isEmpty()) {
            return Plan.refuse(WalletRejection.TRANSFER_NOT_SETTLED);
        }
        return new OwnedReversal(request, id, partitions)
                .admit(paid.get().transfer, wantedUnits(paid.get()))
                .then(found -> {
                    owner = found;
                    return ofTransfer(paid.get());
                });
    }

    /** The minor units that the request reverses at most; 0 if its amount is malformed. */
    private long wantedUnits(Paid paid) {
        if (amount.isEmpty()) {
            return paid.transfer.amount();
        }
        Read<Long> units = Amounts.positive(WalletFields.PART.name(), amount.get(), paid.money);
        return units instanceof Read.Good<Long> good ? good.value() : 0;
    }

    private Step<Wallets, Answer> ofTransfer(Paid paid) {

        if (leg.orElse(0L) != 0 || amounts.size() > 1) {
            return invalid(WalletFields.LEG, "a single transfer has only the leg 0");
        }
        Transfer transfer = paid.transfer;
        noteTime(transfer, paid.bookedAtNanos);
        Note.Original reversed = new Note.Original(original, transfer.amount(), amount.isEmpty());
        return findOwners(List.of(transfer))
                .then(() -> date.orElseThrow()
                        .run(() -> single(transfer, paid.money, reversed, reversal -> route(paid, reversal))));
    }

    private Step<Wallets, Answer> findOwners(List<Transfer> originals) {
        List<String> accounts = originals.stream()
                .flatMap(one -> Stream.of(one.from().text(), one.to().text()))
                .filter(account -> ForcedReversal.isWanted(request) && account.contains(":"))
                .distinct()
                .toList();
        return Plan.each(
                        accounts,
                        account -> OwnerCheck.ownerToTell(tenant, account, originalNanos)
                                .map(found -> {
                                    found.ifPresent(one -> told.put(account, one));
                                    return account;
                                }))
                .map(all -> Plan.OK);
    }

    /** Money goes back through the stripes of the partition that has the original. */
    private Route route(Paid paid, Transfer reversal) {
        int partition = paid.partition;
        String from = Catalog.of(request).routed(tenant, reversal.from().text());
        Optional<Stripe> receiver = paid.payer.filter(stripe -> stripe.partitionOf(tenant, from) == partition);
        return paid.receiver
                .or(() -> receiver)
                .map(stripe -> stripe.routeTo(tenant, partition))
                .orElseGet(() ->
                        Catalog.of(request).route(tenant, from, reversal.to().text()));
    }

    /** One partition caps all reversals of a part, so its route must not depend on their ids. */
    private Route route(Transfer reversal) {
        Catalog catalog = Catalog.of(request);
        return catalog.isStriped(reversal.from().name())
                        && catalog.isStriped(reversal.to().name())
                ? Route.of(tenant, original.words())
                : catalog.route(reversal);
    }

    private Step<Wallets, Answer> ofParts(Transaction found) {
        if (!found.hasMoved() || found.legs().isEmpty()) {
            return Plan.refuse(WalletRejection.TRANSFER_NOT_SETTLED);
        }

        noteTime(found.head().transfer(), found.moment().timeNanos());
        Optional<String> to = request.find(WalletFields.PAID);
        List<Transaction.Part> parts = found.legs().stream()
                .filter(part -> leg.orElse((long) part.leg()) == part.leg())
                .filter(part -> to.map(part.transfer().to().text()::equals).orElse(true))
                .toList();
        if (parts.isEmpty()) {
            return invalid(
                    leg.isPresent() ? WalletFields.LEG : WalletFields.PAID,
                    "no leg that has moved money has this index and receiver");
        }
        return findOwners(parts.stream().map(Transaction.Part::transfer).toList())
                .then(() -> date.orElseThrow().run(() -> ofLegs(found, parts)));
    }

    private Step<Wallets, Answer> ofLegs(Transaction found, List<Transaction.Part> parts) {
        if (amounts.size() > 1) {
            return partial(found, parts);
        }
        if (parts.size() == 1) {
            return single(parts.get(0).transfer(), parts.get(0).money(), reversed(found, parts.get(0)), this::route);
        }
        return amount.isPresent()
                ? invalid(
                        WalletFields.LEG, "an amount goes back from one leg of a group: name it with leg, or use legs")
                : group(found, parts);
    }

    private Note.Original reversed(Transaction found, Transaction.Part part) {
        return new Note.Original(
                original,
                part.transfer().amount(),
                amount.isEmpty() && amounts.isEmpty(),
                Optional.of(found.key(part)));
    }

    /** A missing amount becomes 0, which the paying partition replaces with the whole remainder. */
    private Step<Wallets, Answer> single(
            Transfer transfer, Currency money, Note.Original reversed, Function<Transfer, Route> router) {
        Read<Long> units = amount.map(text -> Amounts.positive(WalletFields.PART.name(), text, money))
                .orElse(Read.good(0L));
        if (units instanceof Read.Bad<Long> bad) {
            return Plan.refuse(bad.why());
        }
        Transfer reversal = back(
                transfer,
                ((Read.Good<Long>) units).value(),
                dated(Note.ofTransfer(request, List.of())).marked(marks).reversing(Optional.of(reversed)));
        return submit(
                List.of(reversal),
                GuardedRequest.of(
                        Catalog.of(request),
                        reversal,
                        new Verb.Intent<>(
                                router.apply(reversal),
                                new NotedTransfer(reversal),
                                partition -> new TransferAcross(reversal, partition, true))));
    }

    /**
     * Reverses what is left of each leg, the last leg first, so that each account has what it gives
     * back. If nothing is left, the whole amounts are asked for, and refused under the id.
     */
    private Step<Wallets, Answer> group(Transaction found, List<Transaction.Part> parts) {
        boolean isAnyLeft = parts.stream().anyMatch(part -> part.restBefore(id) > 0);
        return group(
                found,
                parts,
                part -> isAnyLeft ? part.restBefore(id) : part.transfer().amount());
    }

    private Step<Wallets, Answer> group(
            Transaction found, List<Transaction.Part> parts, Function<Transaction.Part, Long> amountOf) {
        List<Transfer> legs = new ArrayList<>();
        for (int i = parts.size() - 1; i >= 0; i--) {
            Transaction.Part part = parts.get(i);
            long units = amountOf.apply(part);
            if (units > 0) {
                Note note = legs.isEmpty() ? dated(Note.of(request)).marked(marks) : Note.NONE;
                legs.add(back(part.transfer(), units, note.reversing(Optional.of(reversed(found, part)))));
            }
        }
        if (legs.stream().anyMatch(one -> one.note().owner().isPresent())) {
            return invalid(
                    WalletFields.LEG, "the owner of an account has to hear of this reversal: force one leg at a time");
        }
        return submit(
                legs,
                new GroupIntent(
                                Catalog.of(request),
                                id,
                                legs.stream().map(this::route).toList(),
                                List.of(),
                                true)
                        .ofTransfers(legs));
    }

    private void noteTime(Transfer payment, long bookedAtNanos) {
        originalNanos = bookedAtNanos;
        date = Optional.of(new ReversalDate(payment, bookedAtNanos, request.timeNanos()));
    }

    private Note dated(Note note) {
        return date.orElseThrow().complete(note.datedBy(request));
    }

    private Step<Wallets, Answer> submit(List<Transfer> legs, Verb.Intent<Wallets> intent) {
        return new OwnedReversal(request, id, partitions)
                .checkAccounts(legs, original, originalNanos)
                .then(() -> submitIfDated(legs.get(0), intent));
    }

    /** Refuses a value date before that of the original, unless an earlier release has booked it. */
    private Step<Wallets, Answer> submitIfDated(Transfer first, Verb.Intent<Wallets> intent) {
        LocalDate originalDay = date.orElseThrow().originalDay();
        if (first.note().valueDate().filter(originalDay::isAfter).isEmpty()) {
            return Plan.submit(intent);
        }
        return new RemotePayers.FindUse(first.from().name(), id.value())
                .inAny(partitions)
                .then(isRetry -> isRetry
                        ? Plan.submit(intent)
                        : invalid(
                                WalletFields.VALUE_DATE,
                                "a reversal cannot count before its original, on " + originalDay));
    }

    /** Reverses the named amounts of several legs. */
    private Step<Wallets, Answer> partial(Transaction found, List<Transaction.Part> parts) {
        Map<Integer, Long> byLeg = new HashMap<>();
        List<LegAmount> positive = amounts.stream()
                .filter(one -> new BigDecimal(one.amount()).signum() != 0)
                .toList();
        if (positive.isEmpty()) {
            return Plan.refuse(new Malformed(Amounts.NOT_POSITIVE, "legs", "one leg must have more than zero"));
        }
        for (LegAmount one : positive) {
            Optional<Transaction.Part> part =
                    parts.stream().filter(any -> any.leg() == one.leg()).findFirst();
            if (part.isEmpty() || byLeg.containsKey(part.get().leg())) {
                return invalid(LegAmount.FIELD, "the leg " + one.leg() + " has moved no money, or is named twice");
            }
            Read<Long> units = Amounts.positive("legs", one.amount(), part.get().money());
            if (units instanceof Read.Bad<Long> bad) {
                return Plan.refuse(bad.why());
            }
            byLeg.put(part.get().leg(), ((Read.Good<Long>) units).value());
        }
        if (byLeg.values().stream().reduce(0L, (sum, units) -> sum < 0 ? sum : sum + units) < 0) {
            return invalid(LegAmount.FIELD, "the legs add up to more than 2^63-1");
        }
        return group(found, parts, part -> byLeg.getOrDefault(part.leg(), 0L));
    }

    private Transfer back(Transfer transfer, long units, Note note) {
        boolean isFirstLeg = note.hasDetails() || note.hasText();
        Optional<String> reference = transfer.note().reference().filter(any -> isFirstLeg);
        return new Transfer(
                id,
                tenant,
                transfer.to(),
                transfer.from(),
                units,
                transfer.currency(),
                note.ownedBy(owner.or(() -> Optional.ofNullable(told.getOrDefault(
                                transfer.from().text(), told.get(transfer.to().text())))))
                        .referenced(reference)
                        .ofLeg(Remark.of("", Metadata.NONE, transfer.note().ownReference())));
    }

    private static Step<Wallets, Answer> invalid(Field<?> field, String detail) {
        return Plan.refuse(new Malformed(FieldType.INVALID_FIELD, field.name(), detail));
    }

    /** Whether a field beside {@code legs} is missing, or repeats its only item. */
    private <T> boolean agrees(Field<T> field, Optional<T> value) {
        return request.find(field).isEmpty()
                || (amounts.size() == 1 && request.find(field).equals(value));
    }
}
