package io.windlass.features.wallet.holds;

import io.windlass.base.check.Invariant;
import io.windlass.features.wallet.holds.LegsApplied.HoldChange;
import io.windlass.features.wallet.ledger.AccountId;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs legs of a {@link HoldGroup} in order, each seeing the earlier ones, without changing a row.
 *
 * <p>A try checks every leg. The confirm or cancel repeats the run without checks: its holds were
 * claimed, so it comes to the same changes.
 */
final class LegRun {
    private final Wallets state;
    private final int tenant;
    private final CommandId id;
    private final Moment tried;
    private final boolean isChecked;
    private final LegBalances balances;
    private final Map<Hold.Id, HoldChange> holds = new LinkedHashMap<>();
    private final List<Hold> created = new ArrayList<>();
    private final List<Hold.Id> claimed = new ArrayList<>();
    private final List<Share> shares = new ArrayList<>();
    private final List<Owed> owed = new ArrayList<>();
    private final List<Transfer> done = new ArrayList<>();

    /** The sum of all amounts so far; it bounds every other sum of the run. */
    private long total;

    private Note note = Note.NONE;

    private LegRun(Wallets state, int tenant, CommandId id, Moment tried, boolean isChecked) {
        this.state = state;
        this.tenant = tenant;
        this.id = id;
        this.tried = tried;
        this.isChecked = isChecked;
        this.balances = new LegBalances(state);
    }

    /** Starts a run that checks its legs at {@code now}. */
    static LegRun trying(Wallets state, int tenant, CommandId id, Moment now) {
        return new LegRun(state, tenant, id, now, true);
    }

    /** Repeats the successful try of {@code part}. */
    static LegRun repeat(Wallets state, GroupPart part) {
        LegRun run = new LegRun(state, part.tenant(), part.groupId(), part.tried(), false);
        Invariant.hold(run.run(part).isEmpty(), "a leg fails after its try has succeeded");
        return run;
    }

    /** Runs the legs of {@code part}; returns the first failure. */
    Optional<FailedLeg> run(GroupPart part) {
        return part.id().isReceiving() ? each(part.legs(), this::receive) : pay(part.legs());
    }

    /** Runs legs whose payers are here, with the receivers that are here too. */
    Optional<FailedLeg> pay(List<HoldLeg> legs) {
        return each(legs, this::pay);
    }

    private Optional<Denial> pay(HoldLeg leg) {
        if (leg.funds(tried.partition())) {
            return fund(leg, leg.funding().orElseThrow());
        }
        return switch (leg.op()) {
            case TRANSFER -> transfer(leg);
            case HOLD -> place(leg);
            case CAPTURE, VOID -> end(leg);
        };
    }

    private Optional<FailedLeg> each(List<HoldLeg> legs, Function<HoldLeg, Optional<Denial>> step) {
        note = legs.get(0).note();
        for (HoldLeg leg : legs) {
            Optional<Denial> no = step.apply(leg);
            if (no.isPresent()) {
                return Optional.of(new FailedLeg(leg.index(), no.get()));
            }
        }
        return Optional.empty();
    }

    private Optional<Denial> transfer(HoldLeg leg) {
        Transfer moved = leg.transfer(id, tenant);
        Optional<Denial> no = refusal(moved, true, !leg.isAcross());
        if (no.isEmpty()) {
            debit(leg, moved, 0, leg.isAcross());
            credit(leg, moved);
            count(moved, moved.amount());
        }
        return no;
    }

    private Optional<Denial> place(HoldLeg leg) {
        Transfer order = leg.transfer(leg.terms().holdId(), tenant);
        Hold.Id key = leg.holdKey(tenant);
        if (isChecked && (holds.containsKey(key) || state.isUsed(key.account(), key.hold()))) {
            return deny(WalletRejection.HOLD_ID_USED);
        }
        boolean isReceiverHere = !leg.isAcross() && !leg.to().account().isEmpty();
        Optional<Denial> no = refusal(order, true, isReceiverHere);
        if (no.isPresent()) {
            return no;
        }
        Hold hold = Hold.of(order, leg.terms().seconds(), tried)
                .in(leg.isAcross() ? leg.to().partition() : Leg.HERE);
        holds.put(key, HoldChange.none(hold, true, leg.note().own()));
        created.add(hold);
        balances.add(key.account(), 0, order.amount(), 0);
        if (isReceiverHere) {
            balances.add(order.to().name(), 0, 0, order.amount());
        } else if (leg.isAcross()) {
            owed.add(new Owed(leg.index(), order.amount(), order.currency()));
        }
        count(order, order.amount());
        return Optional.empty();
    }

    /** Captures or voids. */
    private Optional<Denial> end(HoldLeg leg) {
        if (isChecked && CaptureIds.usedAlone(state, tenant, id, leg) != 0) {
            return deny(WalletRejection.IDEMPOTENCY_MISMATCH);
        }
        Hold.Id key = leg.holdKey(tenant);
        if (!holds.containsKey(key)) {
            Optional<Hold> found = isChecked
                    ? Holds.of(state).find(key)
                    : Holds.of(state).claimOf(key).map(HoldClaim::hold);
            if (found.isEmpty()) {
                return deny(Holds.of(state).absence(key));
            }
            if (found.get().isOver(tried)) {
                return deny(WalletRejection.HOLD_EXPIRED);
            }
            holds.put(key, HoldChange.none(found.get(), false, Holds.of(state).remark(key)));
            claimed.add(key);
        }
        HoldChange before = holds.get(key);
        if (before.status() != Hold.Status.HELD) {
            return deny(Holds.ended(before.status()));
        }
        return leg.op() == HoldLeg.Op.VOID ? release(before) : capture(leg, before);
    }

    private Optional<Denial> release(HoldChange before) {
        Hold hold = before.hold();
        long rest = hold.remaining();
        if (total + rest < 0) {
            return deny(WalletRejection.BALANCE_OVERFLOW);
        }
        Hold.Terms terms = hold.terms();
        balances.add(hold.id().account(), 0, -rest, 0);
        if (hold.hasReceiver() && !hold.isAcross()) {
            balances.add(Wallets.name(tenant, terms.to()), 0, 0, -rest);
        }
        holds.put(hold.id(), before.less(0, rest, Hold.Status.VOIDED));
        count(Transfer.of(id, tenant, terms.from(), terms.from(), rest, terms.currency()), rest);
        return Optional.empty();
    }

    private Optional<Denial> capture(HoldLeg leg, HoldChange before) {
        Hold hold = before.hold();
        String named = leg.to().account();
        String to = hold.hasReceiver() ? hold.terms().to() : named;
        if (to.isEmpty()) {
            return deny(WalletRejection.DESTINATION_NOT_FOUND);
        }
        if (!named.isEmpty() && !named.equals(to)) {
            return deny(WalletRejection.HOLD_FOR_ANOTHER_ACCOUNT);
        }
        int currency = hold.terms().currency();
        if (isChecked && leg.currency() != 0 && leg.currency() != currency) {
            return deny(WalletRejection.CURRENCY_MISMATCH);
        }
        // The edge strips surplus zeros. Earlier releases logged this refusal for them, which a replay must repeat.
        if (!leg.terms().part().isEmpty() && new BigDecimal(leg.terms().part()).scale() > state.scaleOf(currency)) {
            return deny(WalletRejection.CURRENCY_MISMATCH);
        }
        Read<Long> units = leg.terms().part().isEmpty()
                ? Read.good(hold.remaining())
                : Amounts.positive("amount", leg.terms().part(), state.currency(currency));
        if (units instanceof Read.Bad<Long>) {
            return deny(WalletRejection.CAPTURE_EXCEEDS_HOLD);
        }
        long amount = ((Read.Good<Long>) units).value();
        return capture(leg, before, Transfer.of(id, tenant, hold.terms().from(), to, amount, currency));
    }

    /** A receiver that the hold names is paid whatever state its account is in. */
    private Optional<Denial> capture(HoldLeg leg, HoldChange before, Transfer paid) {
        Hold hold = before.hold();
        long amount = paid.amount();
        if (isChecked && hold.isFrozen(state)) {
            return deny(WalletRejection.SOURCE_FROZEN);
        }
        if (amount > hold.remaining()) {
            return deny(WalletRejection.CAPTURE_EXCEEDS_HOLD);
        }
        if (leg.funding().filter(credit -> !isForeseen(credit, hold, paid)).isPresent()) {
            return deny(WalletRejection.HOLD_IN_USE);
        }
        long freed = leg.terms().isFinal() ? hold.remaining() : amount;
        Optional<Denial> no = total + freed < 0
                ? deny(WalletRejection.BALANCE_OVERFLOW)
                : refusal(paid, false, !hold.hasReceiver() && !leg.isAcross());
        if (no.isPresent()) {
            return no;
        }
        debit(leg, paid, freed, !hold.hasReceiver() && leg.isAcross());
        if (!hold.hasReceiver()) {
            credit(leg, paid);
        } else if (!hold.isAcross()) {
            balances.add(paid.to().name(), amount, 0, -freed);
            add(leg, Share.taken(leg.index(), paid, Leg.HERE));
        }
        holds.put(
                hold.id(),
                before.less(amount, freed - amount, Hold.Status.CAPTURED)
                        .without(leg.funding().isPresent() ? amount : 0));
        count(paid, freed);
        return Optional.empty();
    }

    /** False if another request has changed the hold since the edge read it. */
    private static boolean isForeseen(HoldLeg.Funding credit, Hold hold, Transfer paid) {
        return credit.amount() == paid.amount()
                && credit.currency() == paid.currency()
                && credit.to().account().equals(paid.to().text())
                && credit.isIncoming() == hold.hasReceiver();
    }

    /** Runs the credit of a leg whose payer is elsewhere, so that later legs can spend it. */
    private Optional<Denial> fund(HoldLeg leg, HoldLeg.Funding credit) {
        long amount = credit.amount();
        Transfer moved =
                Transfer.of(id, tenant, leg.from().account(), credit.to().account(), amount, credit.currency());
        Optional<Denial> no = refusal(moved, false, !credit.isIncoming());
        if (no.isEmpty()) {
            balances.add(moved.to().name(), amount, 0, credit.isIncoming() ? -amount : 0);
            add(leg, Share.taken(leg.index(), moved, leg.from().partition()));
            count(moved, amount);
        }
        return no;
    }

    private void add(HoldLeg leg, Share share) {
        boolean namesHold = note.hasDetails() && leg.op() == HoldLeg.Op.CAPTURE;
        Note own = Note.NONE.ofLeg(leg.note().own());
        shares.add(share.with(namesHold ? own.paidBy(leg.terms().holdId().words()) : own));
    }

    /** Runs the side of a leg whose receiver is here and whose payer is not. */
    private Optional<Denial> receive(HoldLeg leg) {
        Transfer moved = leg.transfer(id, tenant);
        boolean isHold = leg.op() == HoldLeg.Op.HOLD;
        if (isChecked
                && isHold
                && TccGroups.of(state).branch(leg.holdKey(tenant).group()).isPresent()) {
            return deny(WalletRejection.HOLD_IN_USE);
        }
        Optional<Denial> no = refusal(moved, false, true);
        if (no.isPresent()) {
            return no;
        }
        long amount = moved.amount();
        balances.add(moved.to().name(), isHold ? 0 : amount, 0, isHold ? amount : 0);
        if (!isHold) {
            add(leg, Share.taken(leg.index(), moved, leg.from().partition()));
        }
        count(moved, amount);
        return Optional.empty();
    }

    /**
     * Debits the payer.
     *
     * @param freed the amount by which its held money falls
     * @param isBooked whether the share books the money to the receiver's partition; a hold that
     *     names a receiver there books it itself
     */
    private void debit(HoldLeg leg, Transfer moved, long freed, boolean isBooked) {
        balances.add(moved.from().name(), -moved.amount(), -freed, 0);
        int other = leg.funding()
                .map(credit -> credit.to().partition())
                .orElse(isBooked ? leg.to().partition() : Leg.HERE);
        add(leg, Share.given(leg.index(), moved, other));
    }

    private void credit(HoldLeg leg, Transfer moved) {
        if (leg.funding().isPresent()) {
            return;
        }
        if (leg.isAcross()) {
            owed.add(new Owed(leg.index(), moved.amount(), moved.currency()));
        } else {
            balances.add(moved.to().name(), moved.amount(), 0, 0);
            add(leg, Share.taken(leg.index(), moved, Leg.HERE));
        }
    }

    private void count(Transfer moved, long amount) {
        done.add(moved);
        total += amount;
    }

    /** Checks the chosen sides of {@code moved}; returns the refusal with higher precedence. */
    private Optional<Denial> refusal(Transfer moved, boolean checksFrom, boolean checksTo) {
        long amount = moved.amount();
        if (total + amount < 0) {
            return deny(WalletRejection.BALANCE_OVERFLOW);
        }
        List<Denial> all = new ArrayList<>();
        if (isChecked && checksFrom) {
            balances.refusalToGive(moved.from().name(), amount, moved.currency())
                    .ifPresent(all::add);
        }
        if (isChecked && checksTo) {
            balances.refusalToTake(moved.to().name(), amount, moved.currency()).ifPresent(all::add);
        }
        return all.stream().min(Comparator.comparing(Denial::why));
    }

    private static Optional<Denial> deny(WalletRejection why) {
        return Optional.of(new Denial(why, 0));
    }

    /** The amounts for receivers in other partitions. */
    List<Owed> owed() {
        return List.copyOf(owed);
    }

    /** The first leg with its amount. Money that has no receiver is shown as going to its payer. */
    Transfer first() {
        Transfer first = done.get(0);
        AccountId to = first.to().text().isEmpty() ? first.from() : first.to();
        return new Transfer(id, tenant, first.from(), to, first.amount(), first.currency());
    }

    /** The result of this run as a try. */
    LegsReserved reserved() {
        return new LegsReserved(balances.reserved(), List.copyOf(created), List.copyOf(claimed), owed());
    }

    /** The effect of this run without a try. */
    LegsApplied applied() {
        return applied(balances.moved());
    }

    private LegsApplied applied(List<Posting> postings) {
        return new LegsApplied(postings, Share.noted(shares, note), List.copyOf(holds.values()));
    }

    /** The effect of confirming or cancelling the try that this run repeats. */
    LegsApplied ended(boolean isConfirmed) {
        return isConfirmed
                ? applied(balances.confirmed())
                : new LegsApplied(balances.cancelled(), List.of(), List.of());
    }
}
