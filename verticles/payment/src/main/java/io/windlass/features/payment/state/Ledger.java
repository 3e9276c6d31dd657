package io.windlass.features.payment.state;

import io.windlass.base.retry.Backoff;
import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.wallet.orders.AccountOrder;
import io.windlass.features.wallet.orders.AccountPlaces;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.Receivers;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.Rehearsal;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;

/**
 * The accounts of payments in the wallet, and the postings between them.
 *
 * <pre>
 *   payments:provider:USD --paid--&gt; payments:pending:s1 --delivered--&gt; payments:payable:s1
 *            ^                            |        \--the fee--&gt; payments:fees:USD     |
 *            \---------refunded-----------/                                            |
 *   payments:bank:USD &lt;----------------------------paid out-----------------------------/
 * </pre>
 *
 * <p>The {@link LedgerJournal} books a posting with its event. A refund to an account of the wallet, which may be in
 * another partition, is ordered and stays a row until it is answered. So are all postings up to format 5, and those to
 * an account that a client has opened in another currency. Used by events only.
 */
public final class Ledger {
    /** The number of the command that brings the wallet's outcome of a transfer. */
    public static final int SETTLE_TRANSFER = 0x070A;

    /** The format in which the ledger is the only record of money. */
    public static final int FORMAT = 6;

    /** The common prefix, which keeps the accounts in one partition. */
    public static final String PREFIX = "payments:";

    public static final String PROVIDER = "provider:";
    public static final String PENDING = "pending:";
    public static final String PAYABLE = "payable:";
    public static final String FEES = "fees:";
    public static final String BANK = "bank:";
    public static final String DIFFERENCES = "differences:";
    public static final String COSTS = "costs:";
    public static final String SETTLED = "settled:";
    public static final String TRANSFERRED = "transferred:";
    public static final String OPENING = "opening:";
    public static final String EXCHANGE = "exchange:";
    public static final String UNALLOCATED = "unallocated:";
    public static final String OWED = "owed:";
    public static final String WRITTEN_OFF = "written-off:";

    public static final String INCOME = "income:";

    /** The step that sets the money of a provider apart. */
    public static final String MOVED = "moved to the accounts of its provider";

    /** The step that moves the adjustments of clients with it. */
    public static final String REST_MOVED = "the rest of the balance before the change of provider";

    /** The accounts that open with their first posting. */
    static final List<String> LATER = List.of(COSTS, SETTLED, TRANSFERRED, OPENING, EXCHANGE, UNALLOCATED, OWED);

    static final List<RowType<?>> TABLES = List.of(Opened.ROWS, Explained.ROWS, QuietOrder.ROWS);

    /** Refused transfers are retried without end. */
    private static final Retry.Plan PLAN =
            new Retry.Plan(new Backoff(5_000, 3_600_000), Integer.MAX_VALUE, Long.MAX_VALUE / 2);

    private final Records<PendingTransfer.Id, PendingTransfer> postings;
    private final Records<Opened.Id, Opened> opened;
    private final Records<PendingTransfer.Id, Explained> purposes;
    private final Channels channels;

    final Forks forks;
    public final AccountPlaces places;
    private final Records<QuietOrder.Id, QuietOrder> quiet;
    private final Payments state;

    /** The accounts of the wallet in this partition. */
    public final Receivers receivers;

    public final LedgerJournal journal;

    /** An account that was opened by its first transfer; its name lacks {@link #PREFIX}. */
    public record Opened(Opened.Id id, Denomination money) {
        public static final RecordTable<Opened.Id, Opened> ROWS =
                RecordTable.of("payment-accounts", Opened.Id.class, Opened.class);

        /** Names an account. */
        public record Id(int tenant, String account) {}
    }

    /** The purpose of a transfer that the wallet has not made yet. */
    record Explained(PendingTransfer.Id id, Purpose purpose) {
        static final RecordTable<PendingTransfer.Id, Explained> ROWS =
                RecordTable.of("payment-purposes", PendingTransfer.Id.class, Explained.class);
    }

    /** An attempt that has succeeded if its message is acknowledged before a refusal. */
    record QuietOrder(QuietOrder.Id id, PendingTransfer.Id posting, int attempt) {
        static final RecordTable<QuietOrder.Id, QuietOrder> ROWS =
                RecordTable.of("payment-quiet-orders", QuietOrder.Id.class, QuietOrder.class);

        record Id(int to, long number) {}
    }

    Ledger(Rehearsal source, TableSource partition, Payments state) {
        this.receivers = new Receivers(partition);
        this.journal = new LedgerJournal(source, receivers);
        this.forks = new Forks(partition);
        this.places = new AccountPlaces(partition);
        this.postings = state.postings;
        this.opened = Opened.ROWS.in(source);
        this.purposes = Explained.ROWS.in(source);
        this.quiet = QuietOrder.ROWS.in(source);
        this.channels = state.channels();

        this.state = state;
    }

    /** The accounts of a seller and of its currency, without {@link #PREFIX}. */
    public static List<String> accounts(Seller seller) {
        String code = seller.money().code();
        String id = seller.id().sellerId();
        return List.of(PENDING + id, PAYABLE + id, PROVIDER + code, FEES + code, BANK + code, DIFFERENCES + code);
    }

    /** Opens the accounts that do not exist yet. */
    public void open(int tenant, List<String> accounts, Denomination money, Moment moment) {
        for (String account : accounts) {
            if (isAtomic() && journal.isBookable(tenant, account, money, 0)) {
                journal.claim(tenant, account, money);
            } else {
                new AccountOrder(tenant, party(account, moment), money.currency()).send(channels, moment);
            }
        }
    }

    /** Whether the present decision books its postings with its events. */
    public boolean isAtomic() {
        return state.rulebook().writes(FORMAT);
    }

    /** Whether a posting is under way between two accounts of payments. */
    public boolean hasOrders() {
        return quiet.count() > 0;
    }

    /** Whether an account was opened by its first transfer. */
    boolean wasOpened(int tenant, String account) {
        return opened.contains(new Opened.Id(tenant, account));
    }

    /** Starts transfers within one set of accounts. */
    public Entry entry(Accounts accounts, Denomination money, Purpose purpose, Moment moment) {
        return new Entry(accounts, money, purpose, moment);
    }

    /** Moves each balance of a position to the account of the same name in another set. */
    public void move(Position position, Accounts to, Purpose purpose, Moment moment) {
        Accounts from = position.accounts();
        Entry entry = entry(from, position.money(), purpose, moment);
        position.balances()
                .forEach((account, amount) -> entry.post(entry.name(from, account), entry.name(to, account), amount));
    }

    /** Moves the rest of a plain account that clients adjust to {@code target} in the set {@code to}. */
    void vacate(String account, Accounts to, String target, Denomination money, Moment moment) {
        entry(to, money, Purpose.of(REST_MOVED), moment)
                .post(account, target, journal.funds(to.tenant(), account).posted());
        journal.vacate(to.tenant(), account, money);
    }

    /** Transfers with one purpose. Those of an event are numbered from 0. */
    public final class Entry {
        private final Accounts accounts;
        private final Denomination money;
        private final Purpose purpose;
        private final Moment moment;

        private Entry(Accounts accounts, Denomination money, Purpose purpose, Moment moment) {
            this.accounts = accounts;
            this.money = money;
            this.purpose = purpose;
            this.moment = moment;
        }

        /** Moves an amount; nothing if it is 0, and the other way if it is negative. */
        public Entry move(String from, String to, long amount) {
            post(name(accounts, from), name(accounts, to), amount);
            return this;
        }

        private String name(Accounts set, String account) {
            if (account.startsWith(PAYABLE)) {
                return state.accounts.payableName(set, account.substring(PAYABLE.length()), moment);
            }
            return isAtomic() && set.psp() != Psp.NONE && LedgerJournal.isOperators(account)
                    ? state.books.operatorsName(set, account, money, moment)
                    : set.name(account);
        }

        private void post(String from, String to, long amount) {
            if (amount < 0) {
                post(to, from, -amount);
            } else if (amount > 0 && !from.equals(to)) {
                boolean isExplained = state.serials.isRevised() || state.books.isOpen(accounts.tenant());
                if (isExplained) {
                    openOnce(from);
                    openOnce(to);
                }
                PendingTransfer.Id id = freeId();
                if (isAtomic() && journal.add(id, accounts.tenant(), from, to, amount, money, purpose)) {
                    dateDebt(from, -amount);
                    dateDebt(to, amount);
                    return;
                }

                if (isExplained) {
                    purposes.put(new Explained(id, purpose));
                }
                order(id, from, to, amount, Optional.empty());
            }
        }

        /** Notes the time at which a posting makes a seller's payable balance negative, until one ends that. */
        private void dateDebt(String account, long change) {
            if (account.startsWith(PAYABLE)) {
                long after = journal.funds(accounts.tenant(), account).posted();
                state.sellers
                        .find(new Seller.Id(accounts.tenant(), account.substring(PAYABLE.length())))
                        .filter(seller -> seller.psp().isPresent()
                                && (after < 0 ? after - change >= 0 : seller.debtSinceNanos() != 0))
                        .ifPresent(seller ->
                                state.sellers.put(seller.with(seller.paused(), after < 0 ? moment.timeNanos() : 0)));
            }
        }

        /** Pays a refund out of the provider's account into one of the wallet. */
        public void credit(Refund refund, TransferOrder.Party to) {
            PendingTransfer.Id id = freeId();
            purposes.put(new Explained(id, purpose));
            order(
                    id,
                    accounts.name(PROVIDER + money.code()),
                    "",
                    refund.amount(),
                    Optional.of(new PendingTransfer.Recipient(refund.id().refundId(), to)));
        }

        private void order(
                PendingTransfer.Id id,
                String from,
                String to,
                long amount,
                Optional<PendingTransfer.Recipient> recipient) {
            Retry none = new Retry(0, moment.timeNanos(), Retry.NEVER);
            send(new PendingTransfer(id, accounts.tenant(), from, to, amount, money, none, recipient), moment);
        }

        /** A binary search, since one event may order thousands of transfers. */
        private PendingTransfer.Id freeId() {
            int taken = -1;
            int free = 0;
            while (isTaken(free)) {
                taken = free;
                free = 2 * free + 1;
            }
            while (free - taken > 1) {
                int middle = (taken + free) / 2;
                if (isTaken(middle)) {
                    taken = middle;
                } else {
                    free = middle;
                }
            }
            return new PendingTransfer.Id(moment.sequence(), free);
        }

        private boolean isTaken(int index) {
            PendingTransfer.Id id = new PendingTransfer.Id(moment.sequence(), index);
            return postings.contains(id) || journal.has(id);
        }

        /** The plain accounts of a seller were opened with it. */
        private void openOnce(String account) {
            Opened.Id id = new Opened.Id(accounts.tenant(), account);
            if (!account.startsWith(PENDING) && !account.startsWith(PAYABLE) && !opened.contains(id)) {
                opened.put(new Opened(id, money));
                open(accounts.tenant(), List.of(account), money, moment);
            }
        }
    }

    /** Books a posting that the wallet has refused, or orders it again. */
    public void repeat(PendingTransfer posting, Moment moment) {
        if (isAtomic()
                && journal.add(
                        entry(new Accounts(posting.tenant(), Psp.NONE, false), posting.money(), Purpose.NONE, moment)
                                .freeId(),
                        posting.tenant(),
                        posting.from(),
                        posting.to(),
                        posting.amount(),
                        posting.money(),
                        purposeOf(posting))) {
            settle(posting.id(), true, moment);
        } else {
            send(posting, moment);
        }
    }

    private Purpose purposeOf(PendingTransfer posting) {
        return purposes.find(posting.id()).map(Explained::purpose).orElse(Purpose.NONE);
    }

    private void send(PendingTransfer posting, Moment moment) {
        postings.put(posting);
        Purpose purpose = purposeOf(posting);
        boolean isQuiet = state.serials.isRevised() && posting.recipient().isEmpty();
        TransferOrder order = new TransferOrder(
                SETTLE_TRANSFER | (isQuiet ? TransferOrder.QUIET : 0),
                posting.id().toString(),
                PREFIX + posting.id() + "-" + posting.retry().attempts(),
                posting.tenant(),
                party(posting.from(), moment),
                posting.recipient()
                        .map(one -> present(posting.tenant(), one.account()))
                        .orElse(party(posting.to(), moment)),
                posting.amount(),
                posting.money().currency());
        if (isAtomic()) {
            order.send(channels, moment, purpose.line(), purpose.labels(), LedgerJournal.OWNERSHIP);
        } else {
            order.send(channels, moment, purpose.line(), purpose.labels());
        }
        if (isQuiet) {
            QuietOrder.Id id = new QuietOrder.Id(order.address(), channels.sent(order.address()));
            quiet.put(new QuietOrder(id, posting.id(), posting.retry().attempts()));
        }
    }

    void acknowledged(int to, long number, Moment moment) {
        quiet.find(new QuietOrder.Id(to, number)).ifPresent(order -> {
            quiet.remove(order.id);
            postings.find(order.posting)
                    .filter(posting -> posting.retry().attempts() == order.attempt)
                    .ifPresent(posting -> settle(posting.id(), true, moment));
        });
    }

    /** Notes the outcome of an order. */
    public void settle(PendingTransfer.Id id, boolean isDone, Moment moment) {
        if (isDone) {
            postings.remove(id);
            purposes.removeIfPresent(id);
        } else {
            PendingTransfer refused = postings.get(id);
            postings.put(refused.with(refused.retry().again(moment.timeNanos(), PLAN)));
        }
    }

    /** The route to the partition of a tenant's payments and their accounts. */
    public static Route home(int tenant) {
        return Route.of(tenant, PREFIX);
    }

    private TransferOrder.Party present(int tenant, TransferOrder.Party stored) {
        return new TransferOrder.Party(stored.accountId(), places.of(tenant, stored));
    }

    static TransferOrder.Party party(String account, Moment moment) {
        return new TransferOrder.Party(PREFIX + account, moment.partition());
    }

    /** The posting that a row of the ledger's own tables describes. */
    public Optional<PendingTransfer> postingOf(Object row) {
        if (row instanceof Explained explained) {
            return state.postings.find(explained.id());
        }
        return row instanceof QuietOrder order ? state.postings.find(order.posting()) : Optional.empty();
    }
}
