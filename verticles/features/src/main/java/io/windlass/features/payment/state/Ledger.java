package io.windlass.features.payment.state;

import io.windlass.features.wallet.orders.AccountOrder;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/**
 * The accounts of payments in the wallet, and the orders to move money between them.
 *
 * <pre>
 *   payments:provider:USD --paid--&gt; payments:pending:s1 --delivered--&gt; payments:payable:s1
 *            ^                            |        \--the fee--&gt; payments:fees:USD     |
 *            \---------refunded-----------/                                            |
 *   payments:bank:USD &lt;----------------------------paid out-----------------------------/
 * </pre>
 *
 * <p>A transfer that the wallet refuses, for instance because somebody has frozen an account, stays
 * a row and is ordered again. Used by events only.
 */
public final class Ledger {
    /** The number of the command that brings the wallet's outcome of a transfer. */
    public static final int SETTLE_TRANSFER = 0x070A;

    /** The common prefix, which keeps the accounts in one partition. */
    public static final String PREFIX = "payments:";

    public static final String PROVIDER = "provider:";
    public static final String PENDING = "pending:";
    public static final String PAYABLE = "payable:";
    public static final String FEES = "fees:";
    public static final String BANK = "bank:";
    public static final String DIFFERENCES = "differences:";

    /** Refused transfers are retried without end. */
    private static final Retry.Plan PLAN =
            new Retry.Plan(
                    5_000_000_000L, 3_600_000_000_000L, Integer.MAX_VALUE, Long.MAX_VALUE / 2);

    private final Records<PendingTransfer.Id, PendingTransfer> postings;
    private final Channels channels;

    Ledger(Records<PendingTransfer.Id, PendingTransfer> postings, Channels channels) {
        this.postings = postings;
        this.channels = channels;
    }

    /** The accounts of a seller and of its currency, without {@link #PREFIX}. */
    public static List<String> accounts(Seller seller) {
        String code = seller.money().code();
        String id = seller.id().sellerId();
        return List.of(
                PENDING + id,
                PAYABLE + id,
                PROVIDER + code,
                FEES + code,
                BANK + code,
                DIFFERENCES + code);
    }

    /** Opens the accounts that do not exist yet. */
    public void open(int tenant, List<String> accounts, Denomination money, Moment moment) {
        for (String account : accounts) {
            new AccountOrder(tenant, party(account, moment), money.currency())
                    .send(channels, moment);
        }
    }

    /** Starts the transfers of an event. An event calls this at most once. */
    public Entry entry(int tenant, Denomination money, Moment moment) {
        return new Entry(tenant, money, moment);
    }

    /** The transfers of one event, numbered from 0. */
    public final class Entry {
        private final int tenant;
        private final Denomination money;
        private final Moment moment;
        private int count;

        private Entry(int tenant, Denomination money, Moment moment) {
            this.tenant = tenant;
            this.money = money;
            this.moment = moment;
        }

        /** Moves an amount; nothing if it is 0, and the other way if it is negative. */
        public Entry move(String from, String to, long amount) {
            if (amount < 0) {
                return move(to, from, -amount);
            }
            if (amount > 0) {
                send(
                        new PendingTransfer(
                                new PendingTransfer.Id(moment.sequence(), count++),
                                tenant,
                                from,
                                to,
                                amount,
                                money,
                                new Retry(0, moment.timeNanos(), Retry.NEVER)),
                        moment);
            }
            return this;
        }
    }

    /** Orders a transfer, for the first time or again. */
    public void send(PendingTransfer posting, Moment moment) {
        postings.put(posting);
        new TransferOrder(
                        SETTLE_TRANSFER,
                        posting.id().toString(),
                        PREFIX + posting.id() + "-" + posting.retry().attempts(),
                        posting.tenant(),
                        party(posting.from(), moment),
                        party(posting.to(), moment),
                        posting.amount(),
                        posting.money().currency())
                .send(channels, moment);
    }

    /** Notes the outcome of an order. */
    public void settle(PendingTransfer.Id id, boolean isDone, Moment moment) {
        if (isDone) {
            postings.remove(id);
        } else {
            PendingTransfer refused = postings.find(id).orElseThrow();
            postings.put(refused.with(refused.retry().again(moment.timeNanos(), PLAN)));
        }
    }

    private static TransferOrder.Party party(String account, Moment moment) {
        return new TransferOrder.Party(PREFIX + account, moment.partition());
    }
}
