package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.state.Correction;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.table.Cut;
import java.util.SortedMap;
import java.util.TreeMap;

/** The balances that a tenant's payments, payouts and corrections call for. Used on a worker. */
final class ExpectedBalances {
    private final int tenant;
    private final SortedMap<String, Expected> accounts = new TreeMap<>();

    /**
     * The balance of an account once the wallet has made all ordered transfers, in minor units.
     *
     * @param incoming ordered transfers to the account that the wallet has not confirmed
     * @param outgoing the same from the account
     */
    record Expected(Denomination money, long balance, long incoming, long outgoing) {
        /** The part of a posted balance that no state of the unconfirmed transfers explains. */
        long surplus(long posted) {
            return posted - Math.max(balance - incoming, Math.min(balance + outgoing, posted));
        }

        private Expected plus(Expected more) {
            return new Expected(
                    money,
                    balance + more.balance,
                    incoming + more.incoming,
                    outgoing + more.outgoing);
        }
    }

    private ExpectedBalances(int tenant) {
        this.tenant = tenant;
    }

    /** The balances by account id, without the accounts of differences. */
    static SortedMap<String, Expected> of(Cut cut, int tenant) {
        ExpectedBalances all = new ExpectedBalances(tenant);
        Seller.ROWS.forEach(cut, all::addSeller);
        Payment.ROWS.forEach(cut, all::addPayment);
        Payout.ROWS.forEach(cut, all::addPayout);
        Correction.ROWS.forEach(cut, all::addCorrection);
        PendingTransfer.ROWS.forEach(cut, all::addPosting);
        return all.accounts;
    }

    private void addSeller(Seller seller) {
        if (seller.id().tenant() != tenant) {
            return;
        }
        Ledger.accounts(seller).stream()
                .filter(account -> !account.startsWith(Ledger.DIFFERENCES))
                .forEach(
                        account ->
                                accounts.put(
                                        Ledger.PREFIX + account,
                                        new Expected(seller.money(), 0, 0, 0)));
    }

    private void addPayment(Payment payment) {
        if (payment.id().tenant() != tenant || !payment.isPaid()) {
            return;
        }
        String code = payment.money().code();
        for (Order order : payment.orders()) {
            String stage = order.isDelivered() ? Ledger.PAYABLE : Ledger.PENDING;
            add(Ledger.PROVIDER + code, -order.left(), 0, 0);
            add(stage + order.sellerId(), order.left() - order.fee(), 0, 0);
            add(Ledger.FEES + code, order.fee(), 0, 0);
        }
    }

    private void addPayout(Payout payout) {
        if (payout.id().tenant() == tenant && payout.status() != Payout.Status.FAILED) {
            String payable = Ledger.PAYABLE + payout.sellerId();
            add(payable, -payout.amount(), 0, 0);
            add(
                    Ledger.BANK + accounts.get(Ledger.PREFIX + payable).money.code(),
                    payout.amount(),
                    0,
                    0);
        }
    }

    private void addCorrection(Correction correction) {
        if (correction.id().tenant() == tenant) {
            add(Ledger.PROVIDER + correction.id().currency(), -correction.total(), 0, 0);
        }
    }

    /** A transfer that waits for its retry was refused, so it is certainly not posted. */
    private void addPosting(PendingTransfer posting) {
        if (posting.tenant() != tenant) {
            return;
        }
        long amount = posting.amount();
        if (posting.retry().isOver()) {
            add(posting.from(), 0, 0, amount);
            add(posting.to(), 0, amount, 0);
        } else {
            add(posting.from(), amount, 0, 0);
            add(posting.to(), -amount, 0, 0);
        }
    }

    private void add(String account, long balance, long incoming, long outgoing) {
        accounts.computeIfPresent(
                Ledger.PREFIX + account,
                (id, old) -> old.plus(new Expected(old.money, balance, incoming, outgoing)));
    }
}
