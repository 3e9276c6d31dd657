package io.windlass.features.payment.claims;

import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.state.Claims;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Orderer;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Purpose;
import io.windlass.kernel.rule.Moment;
import java.util.stream.IntStream;

/** Ends the debts of a payment without a refund. Used by events only. */
public record DebtEndings(Payments state, Payment.Id id, Purpose purpose, Moment moment) {
    /** Gives the money that the buyer is owed back to the sellers. */
    public void waive() {
        PaymentStanding before = standing();
        long rest = before.dueToBuyer();
        for (int order = 0; order < before.debts().failed().size(); order++) {
            long part = Math.min(rest, before.debts().failedOf(order));
            undoRefund(order, part);
            rest -= part;
        }
        undoProviderRefund(rest);
    }

    /** Gives a failed refund back to its order. */
    public void undoRefund(int index, long amount) {
        giveBack(index, amount);
        tellRevoked(amount);
    }

    /** The same without news to the orderer. */
    public void giveBack(int index, long amount) {
        Order order = state.payment(id).orders().get(index);
        postings().setAside(order, -amount, purpose);
        postings().withdraw(order, -amount, purpose);
        postings().add(Claims.NONE, purpose);
    }

    /** Withdraws the claim of a failed refund. If it is unknown who bore it, the other refunds are divided anew. */
    public void undoProviderRefund(long amount) {
        postings().owe(-amount, purpose);
        PaymentStanding before = standing();
        Allocation allocation = postings().allocation(new Claims(-amount, 0, 0, 0));
        long all = before.borne().refunded()
                + before.debts().unassigned()
                + before.notes().accepted();

        IntStream.range(0, before.shares().size())
                .filter(order -> before.share(order).claims().refunded() == all)
                .findFirst()
                .ifPresentOrElse(
                        order -> allocation.set(order, Claims.Kind.REFUNDED.index(), Math.max(0, all - amount)),
                        allocation::attribute);
        postings().book(before, allocation, purpose);
        postings().add(Claims.NONE, purpose);
        tellRevoked(amount);
    }

    private void tellRevoked(long amount) {
        if (amount > 0
                && state.orderers.find(id).filter(Orderer::takesStatements).isPresent()) {
            state.tellLater(id, PaymentOutcome.News.REFUND_REVOKED, amount, /* refundId= */ "", moment);
        }
    }

    /** Counts the debt to the buyer as refunded, and gives its money to the operator. */
    public void settle() {
        Payment payment = state.payment(id);
        PaymentStanding before = standing();
        for (int order = 0; order < payment.orders().size(); order++) {
            postings().refund(payment.orders().get(order), standing().owed(order), purpose);
        }
        postings().owe(-standing().dueToBuyer(), purpose);

        ProviderTotal.Id account = new ProviderTotal.Id(
                id.tenant(), before.psp(), Ledger.DIFFERENCES + payment.money().code());
        state.books.book(account, payment.money(), before.dueToBuyer(), purpose, moment);
        state.tellStanding(id, moment);
    }

    /** Lets the operator bear the unassigned claims, whose amount stays unallocated. */
    public void accept() {
        Allocation allocation = postings().allocation(Claims.NONE);
        long unborne = standing().claims().total()
                - standing().borne().total()
                - standing().failedRefunds();
        allocation.accepted = Math.max(allocation.accepted + standing().debts().unassigned(), unborne);
        postings().book(standing(), allocation, purpose);
    }

    private PaymentStanding standing() {
        return postings().standing();
    }

    private ClaimPostings postings() {
        return ClaimPostings.of(state, id, moment);
    }
}
