package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Closing;
import io.windlass.features.wallet.standing.Stripe;
import io.windlass.features.wallet.standing.StripeLock;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The stripes of one partition. A striped account is an ordinary account in every partition, and
 * its balance is their sum.
 *
 * <pre>
 *   home partition                                     each other partition
 *   opened, frozen, unfrozen   ----SyncStripe--&gt;       the same
 *   closing: frozen            ----SyncStripe--&gt;       frozen
 *                              &lt;---ReportStripe--
 *   closed, or open again      ----SyncStripe--&gt;       the same
 * </pre>
 */
public final class Stripes {
    /** Further accounts are opened in one partition: every edge holds the list of striped ones. */
    public static final int COUNT_MAX = 1_024;

    /** Set in the handle that clients get for a striped account, beside the home stripe's bits. */
    public static final long HANDLE_BIT = 1L << (AccountProfile.SLOT_SHIFT - 1);

    public static final RowType<NamedRow> HANDLES = NamedRow.removableRows("stripe-handles");
    public static final List<RowType<?>> TABLES = List.of(Stripe.ROWS, Closing.ROWS, HANDLES);

    /** The first word of a key in {@link #HANDLES} whose account has declined stripes. */
    private static final long DECLINED = 1;

    /** Marks an account that got its stripes from a split. An earlier release may have opened it without. */
    private static final long BY_SPLIT = 2;

    private final Records<Id128, Stripe> stripes;
    private final Records<Id128, Closing> closings;
    private final Rows<NamedRow> handles;
    private final Rows<AccountRow> accounts;
    private final SortedRecords<StripeLock> locksByEnd;
    private final Records<Id128, StripeLock> locks;
    private final Prefixes prefixes;

    Stripes(TableSource source, Prefixes prefixes) {
        this.prefixes = prefixes;
        this.stripes = Stripe.ROWS.in(source);
        this.closings = Closing.ROWS.in(source);
        this.locks = StripeLock.ROWS.in(source);
        this.locksByEnd = locks.sortedBy(StripeLock::untilNanos);
        this.handles = source.rows(HANDLES);
        this.accounts = source.rows(AccountRow.ROWS);
    }

    /** The id whose partition runs a transfer from a striped account. */
    public static String anchor(Transfer transfer, boolean isToStripe, BiFunction<Integer, String, String> routed) {
        return isToStripe
                ? transfer.id().words()
                : routed.apply(transfer.tenant(), transfer.to().text());
    }

    public long count() {
        return stripes.count();
    }

    public boolean has(Id128 name) {
        return stripes.count() > 0 && stripes.contains(name);
    }

    public Optional<Stripe> find(Id128 name) {
        return stripes.count() == 0 ? Optional.empty() : stripes.find(name);
    }

    /** Whether an account is a stripe, and its home stripe is in another partition. */
    public boolean isAway(Id128 name, Moment now) {
        return find(name).filter(stripe -> stripe.isAway(now.partition())).isPresent();
    }

    /**
     * Whether an account's name belongs to this partition; {@code isHere} tells if it has no
     * stripes.
     */
    public boolean isHome(Id128 name, boolean isHere, Moment now) {
        return has(name) ? !isAway(name, now) : isHere;
    }

    /** The names of all striped accounts. Committed rows only. */
    Set<Id128> names() {
        Set<Id128> names = new HashSet<>();
        for (int row = 0; row < stripes.count(); row++) {
            names.add(stripes.at(row).name());
        }
        return names;
    }

    /** Translates a client's handle to that of the account here; 0 if the stripe is missing. */
    public long local(long handle) {
        return (handle & HANDLE_BIT) == 0
                ? handle
                : handles.word(Key.of(new Id128(0, handle ^ HANDLE_BIT)), NamedRow.HANDLE, 0);
    }

    /**
     * Refuses a transfer from a stripe that belongs to another partition, where a retry of its id
     * would execute it a second time. An edge that does not know the stripe yet sends such
     * transfers.
     */
    public Optional<Outcome<Wallets>> misrouted(Transfer transfer, Moment moment) {
        return isMisrouted(transfer, moment.partition())
                ? Optional.of(Outcome.answered(SharedTable.STALE))
                : Optional.empty();
    }

    /** Whether the stripes put a transfer in another partition than the one with this number. */
    public boolean isMisrouted(Transfer transfer, int partition) {
        Optional<Stripe> source = find(transfer.from().name());
        if (source.isEmpty()) {
            return false;
        }
        boolean isToStripe = has(transfer.to().name());
        boolean followsOriginal = isToStripe && transfer.note().original().isPresent();
        int right = source.get().partitionOf(transfer.tenant(), anchor(transfer, isToStripe, prefixes::routed));
        return !followsOriginal && right != partition;
    }

    /** A question for accounts in one partition; an edge that asks it of a stripe is behind. */
    public static Verb.Inquiry<Wallets> unlessStriped(Request request, String accountId, Question<Wallets> question) {
        int tenant = request.tenant();
        return new Verb.Inquiry<>(
                Catalog.of(request).route(tenant, accountId), new Unstriped(Wallets.name(tenant, accountId), question));
    }

    private record Unstriped(Id128 name, Question<Wallets> question) implements Question<Wallets> {
        @Override
        public void need(Wallets committed) {
            question.need(committed);
        }

        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now) {
            return committed.stripes().has(name)
                    ? new Finding.Found<>(SharedTable.STALE)
                    : question.ask(committed, now);
        }
    }

    /** Adds or updates the stripe that has {@code handle} here. */
    public void keep(Stripe stripe, long handle) {
        if (!has(stripe.name())) {
            handles.add(new NamedRow(new Id128(0, stripe.homeHandle()), handle));
        }
        stripes.put(stripe);
    }

    public boolean isDeclined(long handle) {
        return handles.contains(Key.of(new Id128(DECLINED, handle)));
    }

    /** Whether a wish differs from a choice that is known and can no longer change. */
    public boolean contradicts(AccountProfile account, boolean isStriped) {
        return isStriped
                ? isDeclined(account.handle())
                : has(account.name()) && !handles.contains(Key.of(new Id128(BY_SPLIT, account.handle())));
    }

    /** Changes whether the first split stripes an account. */
    public void choose(long handle, boolean isStriped) {
        Id128 key = new Id128(DECLINED, handle);
        if (isStriped) {
            handles.remove(Key.of(key));
        } else {
            handles.add(new NamedRow(key, handle));
        }
    }

    /** The accounts that the split of a lone partition stripes. Half of the room stays for later ones. */
    public List<Long> due(Wallets state) {
        return LongStream.rangeClosed(1, state.accountCount())
                .map(state::handleAt)
                .filter(handle -> isDue(state, handle))
                .boxed()
                .sorted(Comparator.comparingLong(handle -> -accounts.word(handle, AccountRow.VERSION)))
                .limit(COUNT_MAX / 2)
                .toList();
    }

    private boolean isDue(Wallets state, long handle) {
        AccountView account = state.debited();
        return state.view(handle, account)
                && !account.isCustomer()
                && !account.state().isClosed()
                && !isDeclined(handle)
                && !state.idOf(handle).contains(":");
    }

    /**
     * Stripes accounts before a lone partition divides its rows. Only then does every partition inherit all their ids
     * and the sums of their reversals.
     */
    public static void begin(Wallets state, TableSource source, Fork fork) {
        if (fork.partitions() != 2 || !Formats.isReached(source, 5)) {
            return;
        }
        Stripes all = state.stripes();
        Moment divided = new Moment(fork.partition(), fork.sequence() + 1, 0);
        for (long handle : all.due(state)) {
            Id128 name = state.nameOf(handle);
            all.keep(new Stripe(name, handle, fork.first(), fork.partitions(), 1), handle);
            all.handles.add(new NamedRow(new Id128(BY_SPLIT, handle), handle));
            state.decide(IdClaim.complete(name).row(divided));
        }
    }

    /** The handles of the home stripes, ascending. Committed rows only. */
    List<Long> homeHandles() {
        return IntStream.range(0, (int) stripes.count())
                .mapToObj(row -> stripes.at(row).homeHandle())
                .sorted()
                .toList();
    }

    public Optional<Closing> closing(Id128 name) {
        return closings.find(name);
    }

    /** Keeps a closing until all stripes have reported. */
    public void keep(Closing closing) {
        if (closing.waiting() == 0) {
            closings.remove(closing.name());
        } else {
            closings.put(closing);
        }
    }

    public Records<Id128, StripeLock> locks() {
        return locks;
    }

    /** The locks that have expired. Committed rows only. */
    public List<StripeLock> expiredLocks(Deadlines deadlines) {
        return locksByEnd.due(deadlines, COUNT_MAX);
    }

    /** Tells every stripe the partitions after a split. */
    void spread(int first, int partitions) {
        for (int row = 0; row < stripes.count(); row++) {
            Stripe old = stripes.at(row);
            stripes.put(new Stripe(old.name(), old.homeHandle(), first, partitions, old.revision()));
        }
    }
}
