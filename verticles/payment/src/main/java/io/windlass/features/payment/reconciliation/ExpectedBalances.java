package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.state.Correction;
import io.windlass.features.payment.state.Debts;
import io.windlass.features.payment.state.FinishedRows;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.LedgerJournal;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.PayoutStanding;
import io.windlass.features.payment.state.PendingTransfer;
import io.windlass.features.payment.state.Position;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.table.Cut;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The balances that a tenant's payments, payouts and provider entries call for. Used on a worker.
 */
final class ExpectedBalances {
    private final int tenant;
    private final SortedMap<String, Expected> accounts = new TreeMap<>();
    private final Map<String, Denomination> sellers = new HashMap<>();
    private final Map<Payment.Id, PaymentStanding> payments = new HashMap<>();
    private final Map<Payout.Id, PayoutStanding> payouts = new HashMap<>();
    private final Set<String> unconverted = new HashSet<>();
    private final Accounts plain;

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
            return new Expected(money, balance + more.balance, incoming + more.incoming, outgoing + more.outgoing);
        }
    }

    private ExpectedBalances(int tenant) {
        this.tenant = tenant;
        this.plain = new Accounts(tenant, Psp.NONE, false);
    }

    /** The balances by account id, without the accounts that clients may change. */
    static SortedMap<String, Expected> of(Cut cut, int tenant) {
        ExpectedBalances all = new ExpectedBalances(tenant);
        Seller.ROWS.forEach(cut, all::addSeller);
        Ledger.Opened.ROWS.forEach(cut, all::addAccount);
        PaymentStanding.ROWS.forEach(cut, all::keep);
        PayoutStanding.ROWS.forEach(cut, all::keep);
        Payment.ROWS.forEach(cut, all::addPayment);
        Payout.ROWS.forEach(cut, all::addPayout);
        FinishedRows.ArchivedBalance.ROWS.forEach(cut, all::addArchived);
        ProviderTotal.ROWS.forEach(cut, total -> all.add(Position.of(total)));
        Correction.ROWS.forEach(cut, all::addCorrection);
        PendingTransfer.ROWS.forEach(cut, all::addPosting);
        return all.accounts;
    }

    private void addSeller(Seller seller) {
        if (seller.id().tenant() == tenant) {
            sellers.put(seller.id().sellerId(), seller.money());
            if (seller.psp().isEmpty()) {
                unconverted.add(seller.id().sellerId());
            }
            Ledger.accounts(seller).forEach(account -> audit(account, seller.money()));
        }
    }

    private void addAccount(Ledger.Opened opened) {
        if (opened.id().tenant() == tenant) {
            audit(opened.id().account(), opened.money());
        }
    }

    private void audit(String account, Denomination money) {
        if (LedgerJournal.isLocked(account)
                || Accounts.subject(Ledger.PAYABLE, account)
                        .filter(unconverted::contains)
                        .isPresent()) {
            accounts.put(Ledger.PREFIX + account, new Expected(money, 0, 0, 0));
        }
    }

    /** Keeps only the few standings that change a position. */
    private void keep(PaymentStanding standing) {
        if (standing.id().tenant() == tenant
                && (standing.accounts().isApart()
                        || standing.unallocated() != 0
                        || !standing.debts().equals(Debts.NONE))) {
            payments.put(standing.id(), standing);
        }
    }

    private void keep(PayoutStanding standing) {
        if (standing.id().tenant() == tenant) {
            payouts.put(standing.id(), standing);
        }
    }

    private void addPayment(Payment payment) {
        if (payment.id().tenant() == tenant) {
            add(Position.of(payment, payments.getOrDefault(payment.id(), PaymentStanding.of(payment.id(), plain))));
        }
    }

    private void addPayout(Payout payout) {
        if (payout.id().tenant() == tenant) {
            add(Position.of(
                    payout,
                    payouts.getOrDefault(payout.id(), PayoutStanding.of(payout.id(), plain, false)),
                    sellers.get(payout.sellerId())));
        }
    }

    private void addArchived(FinishedRows.ArchivedBalance archived) {
        if (archived.id().tenant() == tenant) {
            add(archived.id().account(), archived.balance(), 0, 0);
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

    private void add(Position position) {
        if (position.accounts().tenant() == tenant) {
            position.balances()
                    .forEach((account, balance) -> add(position.accounts().name(account), balance, 0, 0));
        }
    }

    private void add(String account, long balance, long incoming, long outgoing) {
        accounts.computeIfPresent(
                Ledger.PREFIX + account, (id, old) -> old.plus(new Expected(old.money, balance, incoming, outgoing)));
    }
}
