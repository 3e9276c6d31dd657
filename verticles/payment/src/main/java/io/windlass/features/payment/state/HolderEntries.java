package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.state.ProviderEntries.Linked;
import io.windlass.features.payment.state.ProviderEntries.Subject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The entries that a tenant has booked as the only known user of its own account. They form a stack of pages, each
 * with its newest entry first. The last entry of a page names the page below it. Used by events only.
 */
public class HolderEntries {
    private final ProviderEntries entries;
    private final StripeFeed.Id feed;

    private HolderEntries(ProviderEntries entries, StripeFeed.Id feed) {
        this.entries = entries;
        this.feed = feed;
    }

    protected HolderEntries(HolderEntries today) {
        this(today.entries, today.feed);
    }

    /** The rules in force. */
    public static HolderEntries of(Payments state, StripeFeed.Id feed) {
        return state.rulebook().inForce(HolderEntries.class, new HolderEntries(state.entries, feed));
    }

    public void add(String entryId) {
        List<String> ids = entries.linkedIds(top());
        List<String> rest = ids.size() < ProviderEntries.LINKED_MAX ? ids : makeRoom(ids, entryId);
        entries.links.put(new Linked(
                top(), Stream.concat(Stream.of(entryId), rest.stream()).toList()));
    }

    /** Makes room for an entry on a full top page, and returns the entries that stay there. */
    protected List<String> makeRoom(List<String> full, String entryId) {
        entries.links.put(new Linked(Subject.HOLDER.of(feed, entryId), full));
        return List.of();
    }

    public List<ProviderEntry> topPage() {
        return entries.linked(top());
    }

    public boolean hasOlderPage() {
        return olderPage().isPresent();
    }

    /** Replaces the top page with the one below it, which must exist. */
    public void turnPage() {
        entries.links.put(new Linked(top(), olderPage().orElseThrow().entryIds()));
    }

    private Optional<Linked> olderPage() {
        List<String> ids = entries.linkedIds(top());
        return ids.isEmpty() ? Optional.empty() : entries.links.find(Subject.HOLDER.of(feed, ids.get(ids.size() - 1)));
    }

    private BalanceEntry.Id top() {
        return Subject.HOLDER.of(feed, "");
    }
}
