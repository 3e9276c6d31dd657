package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The kept entries of Stripe. Only events of format 4 create their rows. */
public final class ProviderEntries {
    static final List<RowType<?>> TABLES = List.of(ProviderEntry.ROWS, FeedProgress.ROWS, Linked.ROWS, OpenCount.ROWS);

    /** The most entries that are linked to one subject. */
    static final int LINKED_MAX = 200;

    public final Records<ProviderEntry.Id, ProviderEntry> all;
    public final Records<StripeFeed.Id, FeedProgress> progress;
    public final GroupIndex<ProviderEntry> byStatus;
    final Records<BalanceEntry.Id, Linked> links;
    private final Records<BalanceEntry.Id, OpenCount> counts;
    private final Payments state;

    /** The things that entries are found or counted by. */
    public enum Subject {
        PAYMENT,
        INTENT,
        PAYOUT,
        SELLER,
        DESTINATION,
        HOLDER,
        ALL;

        /** The key of one of them; the names of the constants are stored. */
        public BalanceEntry.Id of(StripeFeed.Id feed, String id) {
            return new BalanceEntry.Id(feed, name() + " " + id);
        }
    }

    /** The entries that later events of a subject need. */
    record Linked(
            BalanceEntry.Id id, @Property(max = LINKED_MAX) List<String> entryIds) {
        static final RecordTable<BalanceEntry.Id, Linked> ROWS =
                RecordTable.of("provider-entry-links", BalanceEntry.Id.class, Linked.class);
    }

    /** The number of open entries of a subject; never 0. */
    record OpenCount(BalanceEntry.Id id, long count) {
        static final RecordTable<BalanceEntry.Id, OpenCount> ROWS =
                RecordTable.of("provider-open-counts", BalanceEntry.Id.class, OpenCount.class);
    }

    ProviderEntries(TableSource source, Payments state) {
        this.state = state;
        this.all = ProviderEntry.ROWS.in(source);
        this.progress = FeedProgress.ROWS.in(source);
        this.links = Linked.ROWS.in(source);
        this.counts = OpenCount.ROWS.in(source);
        this.byStatus = new GroupIndex<>(
                all,
                one -> group(one.id().tenant(), one.match().status()),
                one -> one.listed().createdAtNanos());
    }

    /** The group of {@link #byStatus}. */
    public static long group(int tenant, ProviderEntry.Status status) {
        return (long) tenant << Byte.SIZE | status.code();
    }

    /** Stores an entry, and counts it while it is open. Called by events only. */
    public void put(ProviderEntry entry) {
        Optional<ProviderEntry> before = all.find(entry.id());
        before.ifPresent(one -> count(one, -1));
        all.put(entry);
        count(entry, 1);
        if (entry.isOfHolder()
                && entry.isBooked() != before.filter(ProviderEntry::isBooked).isPresent()) {
            state.stripe.entries.put(new BalanceEntry.Booked(
                    new BalanceEntry.Id(StripeFeed.Id.ANY, entry.id().entryId()),
                    entry.isBooked(),
                    entry.id().tenant()));
        }
    }

    /**
     * Adds an open entry that the provider does not have. Called by events of format 6 only.
     *
     * @param booking UNALLOCATED if that account has its amount, or ALLOCATED if it only awaits an operator's word
     */
    public void raise(
            StripeFeed.Id feed,
            String id,
            BalanceEntry.Amount amount,
            ProviderEntry.Booking booking,
            List<String> sellerIds,
            String reason,
            Moment moment) {
        BalanceEntry entry = new BalanceEntry(
                id, BalanceEntry.Kind.OTHER, amount, 0, new BalanceEntry.Origin("", "", amount, List.of()));
        put(new ProviderEntry(
                new ProviderEntry.Id(feed.tenant(), id),
                feed.psp(),
                new ListedEntry(entry, moment.timeNanos(), ListedEntry.Owner.BOOKS, "", "", ""),
                booking,
                new ProviderEntry.Match(ProviderEntry.Status.OPEN, "", "", sellerIds, reason)));
    }

    /** Whether another tenant of this partition has booked an entry that no node has caused. */
    public boolean isBookedByOther(ProviderEntry.Id id) {
        return state.stripe.isBooked(StripeFeed.Id.ANY, id.entryId())
                && all.find(id).filter(ProviderEntry::isBooked).isEmpty();
    }

    /** As {@link #isBookedByOther}, unless a split has taken that tenant away: its partition knows if it still is. */
    public boolean isBookedByNeighbour(ProviderEntry.Id id) {
        return isBookedByOther(id)
                && state.stripe
                        .entries
                        .find(new BalanceEntry.Id(StripeFeed.Id.ANY, id.entryId()))
                        .filter(one -> state.ledger.forks.keeps(Ledger.home(one.booker())))
                        .isPresent();
    }

    /** Whether the feed reads a tenant's own account, and has met no other tenant there. */
    public boolean seemsUnshared(StripeFeed.Id feed) {
        return feed.psp().isOwn()
                && progress.find(feed).filter(FeedProgress::isShared).isEmpty();
    }

    /** Notes a time at which the tenant used the account, if its feed searches for the first. Called by events only. */
    public void found(StripeFeed.Id feed, long nanos) {
        progress.find(feed).filter(FeedProgress::isSearching).ifPresent(one -> progress.put(one.found(nanos)));
    }

    private void count(ProviderEntry entry, int more) {
        if (entry.isOpen()) {
            count(Subject.ALL.of(entry.feed(), ""), more);
            entry.match().sellerIds().stream()
                    .filter(any -> entry.holdsSellers())
                    .forEach(id -> count(Subject.SELLER.of(entry.feed(), id), more));
            if (!entry.listed().destination().isEmpty()) {
                count(Subject.DESTINATION.of(entry.feed(), entry.listed().destination()), more);
            }
        }
    }

    private void count(BalanceEntry.Id subject, int more) {
        long count = openCount(subject) + more;
        if (count == 0) {
            counts.remove(subject);
        } else {
            counts.put(new OpenCount(subject, count));
        }
    }

    private long openCount(BalanceEntry.Id subject) {
        return counts.find(subject).map(OpenCount::count).orElse(0L);
    }

    /** The number of open entries of an account. */
    public long openCount(StripeFeed.Id feed) {
        return openCount(Subject.ALL.of(feed, ""));
    }

    /** The number of open entries of all tenants. Committed rows only. */
    public long openCount() {
        long[] sum = {0};
        counts.forEach(one -> sum[0] += one.id.equals(Subject.ALL.of(one.id.feed(), "")) ? one.count : 0);
        return sum[0];
    }

    /** Whether an open entry names the seller or the connected account of a payout that has not left. */
    public boolean holds(Payout payout) {
        if (counts.count() == 0 || payout.dueNanos() == Retry.NEVER) {
            return false;
        }
        StripeFeed.Id feed = state.stripe.feed(payout.id());
        if (counts.contains(Subject.SELLER.of(feed, payout.sellerId()))) {
            return !state.books.standing(payout.id()).isManual();
        }
        return state.transfers
                .find(payout.id())
                .filter(transfer -> counts.contains(Subject.DESTINATION.of(feed, transfer.destination()))
                        || counts.contains(Subject.DESTINATION.of(
                                feed,
                                StripeTransfer.destination(
                                        state, state.seller(payout).id()))))
                .isPresent();
    }

    /** Links an entry to a subject; false if that has too many. Called by events only. */
    public boolean link(BalanceEntry.Id subject, ProviderEntry entry) {
        List<String> ids = Stream.concat(
                        linkedIds(subject).stream(), Stream.of(entry.id().entryId()))
                .distinct()
                .toList();
        if (ids.size() <= LINKED_MAX) {
            links.put(new Linked(subject, ids));
        }
        return ids.size() <= LINKED_MAX;
    }

    List<String> linkedIds(BalanceEntry.Id subject) {
        return progress.contains(subject.feed())
                ? links.find(subject).map(Linked::entryIds).orElse(List.of())
                : List.of();
    }

    public List<ProviderEntry> linked(BalanceEntry.Id subject) {
        return linkedIds(subject).stream()
                .flatMap(id -> all.find(new ProviderEntry.Id(subject.feed().tenant(), id)).stream())
                .toList();
    }

    /** The entries of a payment that did not match at once. */
    public List<ProviderEntry> linked(Payment.Id id) {
        return linked(Subject.PAYMENT.of(state.stripe.feed(id), id.paymentId()));
    }

    /** Whether the books were restored, so that Stripe may have entries of ours that they lack. */
    public boolean isRestored(StripeFeed.Id feed) {
        return progress.find(feed)
                .filter(one -> one.reader().incarnation() != 0)
                .isPresent();
    }
}
