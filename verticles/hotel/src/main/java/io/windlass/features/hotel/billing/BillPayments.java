package io.windlass.features.hotel.billing;

import io.windlass.features.hotel.rules.OrderSubjects;
import io.windlass.features.hotel.state.Bill;
import io.windlass.features.hotel.state.Commission;
import io.windlass.features.hotel.state.Hotel;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Movement;
import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.hotel.state.Reservation;
import io.windlass.features.hotel.state.Stay;
import io.windlass.features.hotel.state.StayRules;
import io.windlass.features.hotel.state.Tender;
import io.windlass.features.hotel.state.Whereabouts;
import io.windlass.features.payment.orders.PaymentOrder;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.orders.AccountOrder;
import io.windlass.features.wallet.orders.Labels;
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

    private final Channels channels;
    private final Whereabouts whereabouts;
    private final StayRules rules;
    private final Moment moment;
    private final Reservation.Id id;
    private final Hotel hotel;
    private final List<Tender> tenders;
    private final List<Movement> refunds;
    private int next;
    private Optional<Commission> commission;

    BillPayments(Hotels state, Bill bill, Moment moment) {
        this.channels = state.channels();
        this.whereabouts = state.whereabouts;
        this.rules = state.rules();
        this.moment = moment;
        this.id = bill.id();
        this.hotel = state.hotel(id);
        this.tenders = new ArrayList<>(bill.tenders());
        this.refunds = new ArrayList<>(bill.refunds());
        this.next = bill.movements();
        this.commission = bill.commission();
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

    Optional<Commission> commission() {
        return commission;
    }

    /** Orders the transfer that makes the commission follow the money that the hotel keeps of accounts. */
    void payCommission(Stay stay) {
        List<Tender> ofAccounts = tenders(one -> !one.payment().isByCard());
        long due = commission.map(one -> one.due(ofAccounts)).orElse(0L);
        if (due == 0) {
            return;
        }
        Commission after = commission.orElseThrow().ordering(due);
        put(after);
        TransferOrder.Party platform =
                new TransferOrder.Party(Commission.ACCOUNT + hotel.money().code(), hotel.accountPartition());
        new AccountOrder(
                        id.tenant(),
                        whereabouts.present(id.tenant(), platform),
                        hotel.money().currency())
                .send(channels, moment);
        String reference = id.reservationId() + "-f" + after.transfers();
        transfer(
                Movement.payment(COMMISSION, platform, Math.abs(due), Movement.Cause.NONE, reference),
                due > 0 ? hotel.account() : platform,
                due > 0 ? platform : hotel.account(),
                "commission: " + dates(stay));
    }

    void put(Commission changed) {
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
            transfer(payment, payment.party(), hotel.account(), "stay: " + dates(stay));
            return;
        }
        Stay.Guest guest = stay.guest();
        String name = hotel.profile().name();
        new PaymentOrder(
                        back(payment),
                        card(payment),
                        new PaymentOrder.Payer(user.isEmpty() ? guest.email().orElse(guest.name()) : user, returnUrl),
                        new PaymentOrder.Payee(hotel.id().account(), name),
                        payment.amount(),
                        hotel.money(),
                        ticket)
                .checkOut(
                        channels,
                        moment,
                        partition(payment),
                        name + ", " + dates(stay),
                        guest.email().orElse(""));
    }

    /** Drops the failed payments. Their buyer goes too, since a later erasure would not find it. */
    void forgetFailed() {
        List<Tender> failed = tenders(one -> one.payment().state() == State.FAILED);
        failed.forEach(this::eraseBuyer);
        tenders.removeAll(failed);
    }

    void eraseBuyer(Tender one) {
        if (one.payment().isByCard()) {
            PaymentOrder.eraseBuyer(channels, moment, partition(one.payment()), card(one.payment()));
        }
    }

    /** Closes a checkout page. The money of a transfer, a debit or a quicker card arrives, and is then refunded. */
    void withdraw(Tender one) {
        if (one.isOpen() && one.payment().isByCard() && !one.isDebiting()) {
            PaymentOrder.withdraw(channels, moment, partition(one.payment()), card(one.payment()));
        }
    }

    void release(Tender one) {
        PaymentOrder.release(channels, moment, partition(one.payment()), card(one.payment()));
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
                orderRefund(one, refund, "refund: " + dates(stay));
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

    private Movement orderedRefund(Tender of) {
        return refunds.stream()
                .filter(one -> one.payment() == of.number() && one.state() == State.ORDERED)
                .findFirst()
                .orElseThrow();
    }

    private void orderRefund(Tender of, Movement refund, String description) {
        if (!rules.countsReversals()) {
            transfer(refund, hotel.account(), of.payee(), description);
            return;
        }
        TransferOrder.Refunded payment = new TransferOrder.Refunded(
                of.payment().party().accountId(),
                of.payment().progress().reference(),
                of.standing().returned());
        order(refund, hotel.account(), of.payee()).refund(channels, moment, description, labels(), payment);
    }

    private void settle(Tender one, long granted) {
        Movement payment = one.payment();
        new PaymentOrder.Settlement(back(payment), card(payment), granted, id.movement(next), one.payee())
                .send(channels, moment, partition(payment));
    }

    private void transfer(Movement movement, TransferOrder.Party from, TransferOrder.Party to, String description) {
        order(movement, from, to).send(channels, moment, description, labels());
    }

    private Labels labels() {
        return Labels.of("reservation_id", id.reservationId());
    }

    private TransferOrder order(Movement movement, TransferOrder.Party from, TransferOrder.Party to) {
        return new TransferOrder(
                PaymentUpdate.OF_WALLET,
                OrderSubjects.subject(id, movement.payment()),
                movement.progress().reference(),
                id.tenant(),
                whereabouts.present(id.tenant(), from),
                whereabouts.present(id.tenant(), to),
                movement.amount(),
                hotel.money().currency());
    }

    private static String dates(Stay stay) {
        return stay.checkIn() + " to " + stay.checkOut();
    }

    private PaymentOrder.Back back(Movement payment) {
        return new PaymentOrder.Back(PaymentUpdate.OF_CARD, OrderSubjects.subject(id, payment.number()));
    }

    private PaymentOrder.Id card(Movement payment) {
        return new PaymentOrder.Id(id.tenant(), payment.progress().reference());
    }

    private int partition(Movement payment) {
        return whereabouts.of(id.tenant(), payment.party());
    }
}
