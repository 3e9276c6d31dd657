package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.wallet.orders.Denomination;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The balances that one payment, payout or sum of provider entries adds to the ledger. The audit
 * adds them up, and a change of accounts moves them.
 *
 * @param balances minor units by account, without a prefix; with the refunds to accounts they add up to 0
 */
public record Position(Accounts accounts, Denomination money, SortedMap<String, Long> balances) {
    /** The position of a payment. */
    public static Position of(Payment payment, PaymentStanding standing) {
        Position position = empty(standing.accounts(), payment.money());
        String code = payment.money().code();
        if (payment.isBooked()) {
            for (Order order : payment.orders()) {
                String stage = order.isDelivered() ? Ledger.PAYABLE : Ledger.PENDING;
                position.add(stage + order.sellerId(), order.left() - order.fee());
                position.add(Ledger.FEES + code, order.fee());
            }
        }
        position.add(Ledger.UNALLOCATED + code, standing.unallocated());
        position.add(Ledger.OWED + code, standing.debts().owed());
        if (standing.debts().credited() != 0) {
            position.balances.merge(Ledger.PROVIDER + code, -standing.debts().credited(), Long::sum);
        }
        return position;
    }

    /** The position of a payout. */
    public static Position of(Payout payout, PayoutStanding standing, Denomination money) {
        Position position = empty(standing.accounts(), money);
        if (payout.status() != Payout.Status.FAILED) {
            position.add(Ledger.PAYABLE + payout.sellerId(), -payout.amount());
            position.add(Ledger.BANK + money.code(), payout.amount());
        }
        if (standing.transfer().hasLeft()) {
            position.add(Ledger.TRANSFERRED + money.code(), -payout.amount());
        }
        return position;
    }

    /** The position of a sum of provider entries. */
    public static Position of(ProviderTotal total) {
        Position position = empty(total.accounts(), total.money());
        position.add(total.id().account(), total.balance());
        return position;
    }

    private static Position empty(Accounts accounts, Denomination money) {
        return new Position(accounts, money, new TreeMap<>());
    }

    /** Adds to an account what the provider's account gives. */
    private void add(String account, long amount) {
        if (amount != 0) {
            balances.merge(account, amount, Long::sum);
            balances.merge(Ledger.PROVIDER + money.code(), -amount, Long::sum);
        }
    }
}
