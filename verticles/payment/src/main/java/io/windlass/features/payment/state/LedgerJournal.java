package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.wallet.orders.AccountOwner;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.Ownership;
import io.windlass.features.wallet.orders.Postings;
import io.windlass.features.wallet.orders.Receivers;
import io.windlass.features.wallet.orders.Receivers.Funds;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Rehearsal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the postings of a decision, and turns them into the wallet's events of the same frame. So a step of payments
 * changes its rows and its accounts together, or not at all. Account names lack {@link Ledger#PREFIX}.
 */
public final class LedgerJournal {
    static final Ownership OWNERSHIP = Ownership.of("/v1/payments", Payments.SYSTEM, Ledger.PREFIX);

    private static final String ADVICE =
            "use the routes of /v1/payments and /v1/payouts, or adjust the seller's payable account";

    private final Receivers receivers;
    private final Rehearsal tables;
    private final Map<Ledger.Opened.Id, Change> changes = new LinkedHashMap<>();
    private final Map<PendingTransfer.Id, Posting> postings = new LinkedHashMap<>();
    private final Set<Ledger.Opened.Id> vacated = new LinkedHashSet<>();

    /** Null until a decision needs it, since the committed rows never do. */
    private Postings books;

    private record Change(Denomination money, long units) {}

    private record Posting(int tenant, String from, String to, long amount, Denomination money, Purpose purpose) {}

    LedgerJournal(Rehearsal tables, Receivers receivers) {
        this.receivers = receivers;
        this.tables = tables;
        tables.onDiscard(() -> {
            changes.clear();
            postings.clear();
            vacated.clear();
        });
    }

    /** The balances of an account after the postings so far. */
    Funds funds(int tenant, String account) {
        Funds booked = receivers
                .find(tenant, Ledger.PREFIX + account)
                .orElse(Funds.NONE)
                .plus(change(tenant, account));
        return vacated.contains(new Ledger.Opened.Id(tenant, account)) ? booked.withoutHolds() : booked;
    }

    private long change(int tenant, String account) {
        Change change = changes.get(new Ledger.Opened.Id(tenant, account));
        return change == null ? 0 : change.units;
    }

    /** False if a client has opened the account in another currency, or has filled it. */
    public boolean isBookable(int tenant, String account, Denomination money, long amount) {
        return receivers.isBookable(
                tenant, Ledger.PREFIX + account, money.currency(), amount + Math.abs(change(tenant, account)));
    }

    /** Has an account opened unless it exists, and owned by payments. */
    void claim(int tenant, String account, Denomination money) {
        if (isBookable(tenant, account, money, 0)) {
            add(tenant, account, money, 0);
        }
    }

    /** Has the holds of an account voided, and its transfers so far barred from reversals. */
    void vacate(int tenant, String account, Denomination money) {
        if (isBookable(tenant, account, money, 0)) {
            claim(tenant, account, money);
            vacated.add(new Ledger.Opened.Id(tenant, account));
        }
    }

    /** Adds a posting; false if one of its accounts cannot take it. */
    boolean add(
            PendingTransfer.Id id,
            int tenant,
            String from,
            String to,
            long amount,
            Denomination money,
            Purpose purpose) {
        boolean isBookable = isBookable(tenant, from, money, amount) && isBookable(tenant, to, money, amount);
        if (isBookable) {
            add(tenant, from, money, -amount);
            add(tenant, to, money, amount);
            postings.put(id, new Posting(tenant, from, to, amount, money, purpose));
        }
        return isBookable;
    }

    private void add(int tenant, String account, Denomination money, long units) {
        changes.put(new Ledger.Opened.Id(tenant, account), new Change(money, change(tenant, account) + units));
    }

    boolean has(PendingTransfer.Id id) {
        return postings.containsKey(id);
    }

    /** A transfer has the id that the first attempt at its order would have. */
    List<Event<Payments>> events(Moment first) {
        Postings.Journal<Payments> journal = new Postings.Journal<>(state -> state.ledger.journal.books(), first);
        changes.forEach((id, change) -> books().claim(
                        id.tenant(),
                        Ledger.PREFIX + id.account(),
                        change.money.currency(),
                        owner(id.account()),
                        journal));
        for (Map.Entry<PendingTransfer.Id, Posting> entry : postings.entrySet()) {
            Posting one = entry.getValue();
            TransferOrder order = new TransferOrder(
                    0,
                    "",
                    Ledger.PREFIX + entry.getKey() + "-0",
                    one.tenant,
                    Ledger.party(one.from, first),
                    Ledger.party(one.to, first),
                    one.amount,
                    one.money.currency());
            books().book(order, one.purpose.line(), one.purpose.labels(), OWNERSHIP, journal);
        }
        if (!vacated.isEmpty()) {
            books().renew(
                            vacated.stream()
                                    .map(id -> Receivers.name(id.tenant(), Ledger.PREFIX + id.account()))
                                    .toList(),
                            first.timeNanos(),
                            journal);
        }
        return journal.events();
    }

    private Postings books() {
        if (books == null) {
            books = WalletFeature.postings(tables);
        }
        return books;
    }

    /** The owner that the wallet stores. Clients adjust payable money, and dispose of the operator's own. */
    private static AccountOwner owner(String account) {
        AccountOwner.Access access = isOf(Ledger.PAYABLE, account)
                ? AccountOwner.Access.GUARDED
                : isOperators(account) ? AccountOwner.Access.OPEN : AccountOwner.Access.LOCKED;
        return new AccountOwner("payments", access, access == AccountOwner.Access.LOCKED ? ADVICE : "", OWNERSHIP);
    }

    /** Whether an account has the operator's own money. */
    static boolean isOperators(String account) {
        return Stream.of(Ledger.FEES, Ledger.DIFFERENCES, Ledger.INCOME).anyMatch(kind -> isOf(kind, account));
    }

    /** For a locked account that opens with its first posting, one that opens with its seller; if apart, itself. */
    public static Optional<String> companion(String account) {
        if (Psp.ofAccount(account).isPresent()) {
            return Optional.of(account);
        }
        return Ledger.LATER.stream()
                .flatMap(kind -> Accounts.subject(kind, account).stream())
                .map(code -> Ledger.PROVIDER + code)
                .findFirst()
                .or(() -> Accounts.subject(Ledger.WRITTEN_OFF, account).map(seller -> Ledger.PENDING + seller));
    }

    /** Whether only payments move the money of an account. */
    public static boolean isLocked(String account) {
        return owner(account).access() == AccountOwner.Access.LOCKED;
    }

    private static boolean isOf(String kind, String account) {
        return Accounts.subject(kind, account).isPresent();
    }
}
