package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import java.util.List;

/**
 * The state of a feed whose entries are kept. Only events of format 4 create this row.
 *
 * @param sinceNanos the time from which all entries are kept
 * @param knownEntry an entry of the account, which a key of another account cannot read; empty for none
 * @param catchUpSequence the event that noted another reader; requests wait for a round that began after it
 * @param unclaimed an entry whose owner is looked up before its page is read again
 */
public record FeedProgress(
        StripeFeed.Id id,
        Reader reader,
        long sinceNanos,
        String knownEntry,
        long catchUpSequence,
        @Property(value = "", max = 1) List<ListedEntry> unclaimed) {
    static final RecordTable<StripeFeed.Id, FeedProgress> ROWS =
            RecordTable.of("stripe-feed-progress", StripeFeed.Id.class, FeedProgress.class);

    /** The secret key and the history that a feed is read with; {@code incarnation} changes with each restore. */
    public record Reader(String keyHash, int incarnation) {}

    /** A copy that accepts the key of any account. */
    public FeedProgress moved() {
        return new FeedProgress(id, reader, sinceNanos, "", catchUpSequence, List.of());
    }
}
