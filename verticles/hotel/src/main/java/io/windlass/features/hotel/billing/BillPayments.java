package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.hotel.state.OlderStays;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.hotel.state.StayFee;
import io.windlass.features.hotel.state.StayRules;
import io.windlass.features.hotel.state.Tender;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.AccountOrder;
import io.windlass.features.wallet.orders.Ownership;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps the payments and refunds of a bill, and sends their orders to the wallet and to payments. Used by one event.
 */
final class BillPayments {
    /** The commission has this number in place of that of a payment. */
    private static final int COMMISSION = -1;

    private static final String RESOURCE = "/v1/reservations";

    private final Channels channels;
    private final BillOrders orders;
    private final StayRules rules;
    private final Moment moment;
    private final Reservation.Id id;
    private final Hotel hotel;
    private final List<Tender> tenders;
    private final List<Movement> refunds;
    private int next;
    private Optional<StayFee> commission;
    private final OlderStays older;
    private final Optional<Integer> firstOwned;
    private final List<String> cashAccounts;
    private boolean isAtDesk;

    BillPayments(Hotels state, Bill bill, Moment moment) {
        this.channels = state.channels();

        this.rules = state.rules();
        this.moment = moment;
        this.id = bill.id();
        this.hotel = state.hotel(id);
        this.orders = new BillOrders(id, hotel, state.whereabouts);
        this.tenders = new ArrayList<>(bill.tenders());
        this.refunds = new ArrayList<>(bill.refunds());
        this.next = bill.movements();
        this.commission = bill.fee();
        this.older = state.older;
        this.firstOwned = bill.firstOwned();
        this.cashAccounts = new ArrayList<>(bill.cashAccounts());
    }

    List<Tender> tenders(Predicate<Tender> condition) {
        return tenders.stream().filter(condition).toList();
    }

    List<Movement> refunds() {
        return List.copyOf(refunds);
    }

    /** The number of the next movement. */
    int next() {
        return next;
    }

    /** Whether a refund has an id of the stay that a restore has lost. Its number is not given out again. */
    boolean recovers(String refundId) {
        int number = id.movementNumber(refundId).orElse(-1);
        next = Math.max(next, number + 1);
        return number >= 0
                && refunds.stream().noneMatch(one -> one.progress().reference().equals(refundId));
    }

    Optional<StayFee> commission() {
        return commission;
    }

    /** Orders the transfer that makes the commission follow the money that the hotel keeps of accounts. */
    void payCommission(Stay stay) {
        List<Tender> ofAccounts = tenders(one -> !one.payment().isByCard());
        if (commission.isEmpty()) {
            return;
        }

        long due = commission.get().due(ofAccounts);
        StayFee after = firstOwned.isPresent()
                ? commission.get().plusPaid(due)
                : older.ordering(commission.get(), due).orElse(commission.get());
        boolean isOrdered = after.transfers() > commission.get().transfers();
        put(after);
        if (!isOrdered) {
            return;
        }

        TransferOrder.Party platform =
                new TransferOrder.Party(StayFee.ACCOUNT + hotel.money().code(), hotel.accountPartition());
        new AccountOrder(
                        id.tenant(),
                        orders.whereabouts().present(id.tenant(), platform),
                        hotel.money().currency())
                .send(channels, moment);
        String reference = id.reservationId() + "-f" + after.transfers();
        TransferOrder order = orders.transfer(
                Movement.payment(COMMISSION, platform, Math.abs(due), Movement.Cause.NONE, reference),
                due > 0 ? hotel.account() : platform,
                due > 0 ? platform : hotel.account());
        String description = "commission: " + BillOrders.dates(stay);
        if (firstOwned.isPresent()) {
            order.post(channels, moment, description, orders.labels(), PaymentOrder.audited(RESOURCE));
        } else {
            order.send(channels, moment, description, orders.labels());
        }
    }

    void put(StayFee changed) {
        commission = Optional.of(changed);
    }

    void put(Tender changed) {
        tenders.replaceAll(one -> one.number() == changed.number() ? changed : one);
    }

    /** Orders a payment from an account, or by card on the page of {@code ticket}. */
    void collect(Movement payment, Stay stay, String user, String returnUrl, PaymentSettings.Ticket ticket) {
        if (tenders.size() >= Bill.TENDERS_MAX) {
            forgetFailed();
        }
        tenders.add(Tender.of(payment, 0, 0));
        next++;
        if (!payment.isByCard()) {
            TransferOrder order = orders.transfer(payment, payment.party(), hotel.account());
            if (isOwned(payment)) {
                order.send(
                        channels,
                        moment,
                        "stay: " + BillOrders.dates(stay),
                        orders.labels(),
                        Ownership.of(RESOURCE, Hotels.SYSTEM, id.reservationId())
                                .ofPayment(payment.progress().reference(), payment.amount()));
            } else {
                order.send(channels, moment, "stay: " + BillOrders.dates(stay), orders.labels());
            }
            return;
        }
        Stay.Guest guest = stay.guest();
        String name = hotel.profile().name();
        new PaymentOrder(
                        orders.back(payment),
                        orders.card(payment),
                        new PaymentOrder.Payer(user.isEmpty() ? guest.email().orElse(guest.name()) : user, returnUrl),
                        new PaymentOrder.Payee(hotel.id().account(), name),
                        payment.amount(),
                        hotel.money(),
                        ticket)
                .checkOut(
                        channels,
                        moment,
                        orders.partition(payment),
                        name + ", " + BillOrders.dates(stay),
                        guest.email().orElse(""));
    }

    private boolean isOwned(Movement payment) {
        return firstOwned.filter(first -> first <= payment.number()).isPresent();
    }

    List<String> cashAccounts() {
        return List.copyOf(cashAccounts);
    }

    /** Notes an external account that is about to pay, and forgets those that never have. */
    void addCash(String accountId) {
        if (cashAccounts.size() >= Bill.TENDERS_MAX) {
            cashAccounts.retainAll(tenders.stream()
                    .map(one -> one.payment().party().accountId())
                    .toList());
        }
        cashAccounts.add(accountId);
    }

    /** Lets this event book the refunds of cash. */
    void handOverCash() {
        isAtDesk = true;
    }

    /** Drops the failed payments. Their buyer goes too, since a later erasure would not find it. */
    void forgetFailed() {
        List<Tender> failed = tenders(one -> one.payment().state() == State.FAILED);
        failed.forEach(this::eraseBuyer);
        tenders.removeAll(failed);
    }

    void eraseBuyer(Tender one) {
        if (one.payment().isByCard()) {
            PaymentOrder.eraseBuyer(channels, moment, orders.partition(one.payment()), orders.card(one.payment()));
        }
    }

    /** Closes a checkout page. The money of a transfer, a debit or a quicker card arrives, and is then refunded. */
    void withdraw(Tender one) {
        if (one.isOpen() && one.payment().isByCard() && !one.isDebiting()) {
            PaymentOrder.withdraw(channels, moment, orders.partition(one.payment()), orders.card(one.payment()));
        }
    }

    void release(Tender one) {
        PaymentOrder.release(channels, moment, orders.partition(one.payment()), orders.card(one.payment()));
    }

    /** Asks for a statement about each card. */
    void ask() {
        for (Tender one : tenders(each -> each.payment().isByCard() && !each.isAsked())) {
            settle(one, 0);
            put(one.asked(false));
        }
    }

    /** Grants a surplus to the guest: from disputed payments, which the bank may take anyway, then from the newest. */
    void grant(long surplus) {
        List<Tender> order = new ArrayList<>(tenders);
        Collections.reverse(order);
        order.sort(Comparator.comparing(one -> one.payment().state() != State.DISPUTED));
        long left = surplus;
        for (Tender one : order) {
            long part = Math.min(left, one.kept());
            if (part > 0) {
                put(one.granting(part, one.payee()));
                left -= part;
            }
        }
    }

    /**
     * Cancels up to {@code amount} of the refunds that wait or have failed, because the guest owes that again; false if
     * there are none. Payments have the money of failed refunds to cards, so those end with their answer.
     */
    boolean keepBack(long amount) {
        long left = amount;
        for (Tender one : tenders(each -> each.owed() > 0 && !each.isAsked())) {
            long part = Math.min(left, one.owed());
            long unsent = Math.min(part, one.owed() - one.standing().owed());
            put(part > unsent ? one.revoking(unsent).asked(false) : one.revoking(unsent));
            if (part > unsent) {
                settle(one, unsent - part);
            }
            refunds.removeIf(each -> part == one.owed() && each.payment() == one.number() && each.isStuck());
            left -= part;
        }
        return left < amount;
    }

    /** Repeats refused refunds. {@code account} gets those of the wallet, or those of cards if there are no others. */
    void repeatRefunds(Bill before, Optional<TransferOrder.Party> account) {
        for (Tender one : tenders(each -> each.owed() > 0)) {
            boolean isByCard = one.payment().isByCard();
            put(one.granting(
                    0,
                    account.filter(any -> before.has(each -> each.number() == one.number() && each.isStuck()))
                            .filter(any -> !isByCard || !before.has(Tender::isRetried))
                            .orElse(isByCard ? one.payment().party() : one.payee())));
        }
    }

    /** Orders the refunds that are due, one at a time for each payment, and none during its dispute. */
    void refund(Movement.Kind kind, Stay stay) {
        for (Tender one : tenders(
                each -> each.isDue() && !each.isAsked() && each.payment().state() != State.DISPUTED)) {
            if (cashAccounts.contains(one.payee().accountId()) && !isAtDesk) {
                put(one.waiting());
                continue;
            }

            List<Movement> refused = refunds.stream()
                    .filter(each -> each.payment() == one.number() && each.isStuck())
                    .toList();
            refunds.removeAll(refused);
            if (one.payment().isByCard()) {
                settle(one, one.standing().gone() + one.owed());
            } else {
                int attempts = 1
                        + refused.stream()
                                .mapToInt(each -> each.progress().attempts())
                                .sum();
                Movement refund = note(
                        one, kind, new Movement.Progress(State.ORDERED, attempts, id.movement(next), one.owed(), 0));
                orderRefund(one, refund, "refund: " + BillOrders.dates(stay));
            }
            put(one.asked(true));
            next++;
        }
    }

    /** Lists a refund, or updates the one with its reference. */
    Movement note(Tender of, Movement.Kind kind, Movement.Progress progress) {
        for (int i = 0; i < refunds.size(); i++) {
            if (refunds.get(i).progress().reference().equals(progress.reference())) {
                refunds.set(i, refunds.get(i).with(progress));
                return refunds.get(i);
            }
        }
        if (refunds.size() >= Bill.TENDERS_MAX) {
            refunds.stream()
                    .filter(one -> one.state() != State.ORDERED)
                    .findFirst()
                    .ifPresent(refunds::remove);
        }
        Movement refund = of.payment().refund(next, kind, of.payee(), progress);
        refunds.add(refund);
        return refund;
    }

    /** Takes the wallet's answer to the refund of a payment, and returns the number of the attempt. */
    int refunded(Tender of, boolean isMade) {
        Movement refund = orderedRefund(of);
        note(
                of,
                refund.kind(),
                refund.with(isMade ? State.SUCCEEDED : State.OPEN).progress());
        put(of.told(of.standing().plusReturned(isMade ? refund.amount() : 0), true));
        return refund.progress().attempts();
    }

    /** Drops the refund that the wallet has not made, and counts the reversals of its payment. The rest is due. */
    Tender reversed(Tender of, long amount) {
        refunds.remove(orderedRefund(of));
        Tender told = of.told(of.standing().plusReturned(amount), true);
        Tender after = told.owed() > 0 ? told.granting(0, told.payee()) : told;
        put(after);
        return after;
    }

    /** Lists the money that a client's reversal has brought back, or takes a part of it off the list. */
    void noteReversal(Tender of, Movement.Kind kind, String reversalId, long amount) {
        long listed = refunds.stream()
                .filter(one -> one.progress().reference().equals(reversalId))
                .mapToLong(one -> one.progress().moved())
                .sum();
        Movement noted = note(of, kind, new Movement.Progress(State.SUCCEEDED, 1, reversalId, listed + amount, 0));
        if (listed + amount <= 0) {
            refunds.remove(noted);
        }
    }

    Movement orderedRefund(Tender of) {
        return refunds.stream()
                .filter(one -> one.payment() == of.number() && one.state() == State.ORDERED)
                .findFirst()
                .orElseThrow();
    }

    private void orderRefund(Tender of, Movement refund, String description) {
        TransferOrder order = orders.transfer(refund, hotel.account(), of.payee());
        if (isOwned(of.payment())) {
            order.send(
                    channels,
                    moment,
                    description,
                    orders.labels(),
                    PaymentOrder.audited(RESOURCE)
                            .ofRefund(
                                    of.payment().progress().reference(),
                                    of.payment().amount()));
            return;
        }
        if (!rules.countsReversals()) {
            order.send(channels, moment, description, orders.labels());
            return;
        }
        TransferOrder.Refunded payment = new TransferOrder.Refunded(
                of.payment().party().accountId(),
                of.payment().progress().reference(),
                of.standing().returned());
        order.refund(channels, moment, description, orders.labels(), payment);
    }

    private void settle(Tender one, long granted) {
        Movement payment = one.payment();
        new PaymentOrder.Settlement(orders.back(payment), orders.card(payment), granted, id.movement(next), one.payee())
                .send(channels, moment, orders.partition(payment));
    }
}
