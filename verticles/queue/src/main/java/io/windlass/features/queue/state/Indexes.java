package io.windlass.features.queue.state;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.index.BatchLocations;
import io.windlass.features.queue.state.index.IndexNode;
import io.windlass.features.queue.state.index.IndexPage;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.index.StoredIndex;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The indexes of all lanes: the newest pages in memory, and the older ones in the log. */
public final class Indexes {
    final Records<IndexPage.Id, IndexPage> pages;
    private final Records<TopicPartition.Id, StoredIndex> stored;
    private final Records<TopicPartition.Id, TopicPartition> lanes;
    private final SortedRecords<TopicPartition> lanesByFullPages;
    private final Records<Delayed.Id, Delayed> delayed;
    private final Topics topics;

    /** A node that is about to be stored, with its content. */
    public record NewNode(IndexNode node, IndexNode.Content content) {}

    Indexes(TableSource source, Records<TopicPartition.Id, TopicPartition> lanes, Topics topics) {
        this.topics = topics;
        this.pages = IndexPage.ROWS.in(source);
        this.stored = StoredIndex.ROWS.in(source);
        this.lanes = lanes;
        this.lanesByFullPages = lanes.sortedBy(TopicPartition::fullPages);
        this.delayed = topics.delayed;
    }

    /** Whether any lane has a part of its index in the log. */
    public boolean hasStored() {
        return stored.count() > 0;
    }

    /** Whether a part of the lane's index is in the log. */
    public boolean isStored(TopicPartition lane) {
        return stored.contains(lane.id());
    }

    /**
     * The index from {@code offset} on, which must not be before the lane's start. It may end
     * before the lane does.
     *
     * @param batches the number of batches after which no further page is copied
     */
    public LaneIndex from(TopicPartition lane, long offset, int batches) {
        if (offset >= lane.end()) {
            return new LaneIndex(lane, Optional.empty(), List.of(), false, topics.stableEnd(lane), 0);
        }
        List<BatchLocations> some = new ArrayList<>();
        int count = 0;
        long page = pageHolding(lane, offset);
        for (; page <= lane.lastPage() && (some.isEmpty() || count < batches); page++) {
            BatchLocations places = places(lane, page);
            some.add(places);
            count += places.count() - places.holding(offset);
        }
        boolean isOlder = offset < some.get(0).offset(0);
        return new LaneIndex(
                lane,
                isOlder ? stored.find(lane.id()) : Optional.empty(),
                some,
                page <= lane.lastPage(),
                topics.stableEnd(lane),
                topics.compactions.of(lane).version());
    }

    /** The part of the index that has the first batch appended at or after {@code timeNanos}. */
    public LaneIndex since(TopicPartition lane, long timeNanos) {
        if (lane.isEmpty()
                || stored.find(lane.id())
                        .filter(index -> index.newest().lastAtNanos() >= timeNanos)
                        .isPresent()) {
            return from(lane, lane.start(), 1);
        }
        long low = lane.firstPage();
        long high = lane.lastPage();
        while (low < high) {
            long middle = (low + high) >>> 1;
            BatchLocations places = places(lane, middle);
            if (places.at(places.count() - 1).timeNanos() < timeNanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return from(lane, Math.max(lane.start(), places(lane, low).offset(0)), 1);
    }

    /**
     * The sequence of the event with the message at {@code offset}; an estimate in the stored part.
     */
    public long sequenceNear(TopicPartition lane, long offset) {
        BatchLocations places = places(lane, pageHolding(lane, offset));
        if (offset >= places.offset(0)) {
            return places.at(places.holding(offset)).sequence();
        }
        return stored.find(lane.id()).orElseThrow().roots().stream()
                .filter(root -> root.end() > offset)
                .findFirst()
                .orElseThrow()
                .sequenceNear(offset);
    }

    /** The committed lanes that can store {@code count} pages. */
    public Stream<TopicPartition> crowded(int count, int limit) {
        return lanesByFullPages.between(count, Long.MAX_VALUE, limit).stream().filter(this::isStorable);
    }

    /** Whether a lane has full pages for a node. Those of open transactions may yet change. */
    private boolean isStorable(TopicPartition lane) {
        if (lane.fullPages() == 0 || lane.keeping().isDeleted()) {
            return false;
        }
        long end = places(lane, lane.firstPage() + nodePages(lane)).offset(0);
        return end > lane.start() && end <= topics.stableEnd(lane);
    }

    private static long nodePages(TopicPartition lane) {
        return Math.min(IndexNode.PAGES, lane.fullPages());
    }

    /**
     * The nodes from the running compaction of a lane that are enough for one of the next level.
     */
    public List<IndexNode> mergeableCompacted(TopicPartition lane) {
        return mergeable(lane, 0, topics.compactions.of(lane).running().offset());
    }

    /** A node never has batches of two passes, so that their events lie in the order of offsets. */
    private List<IndexNode> mergeable(TopicPartition lane, long from, long to) {
        return stored.find(lane.id()).map(index -> index.mergeable(from, to)).orElse(List.of());
    }

    /** The node that the event at {@code sequence} should store for a lane, if any. */
    public Optional<NewNode> next(TopicPartition lane, long sequence) {
        List<IndexNode> children = mergeableCompacted(lane);
        if (children.isEmpty() && !isStorable(lane)) {
            return Optional.empty();
        }
        if (children.isEmpty()) {
            children = mergeable(lane, topics.compactions.of(lane).copiedEnd(), lane.end());
        }
        if (!children.isEmpty()) {
            return Optional.of(
                    new NewNode(IndexNode.ofChildren(sequence, children), new IndexNode.Content(List.of(), children)));
        }
        List<BatchLocations> oldest = LongStream.range(0, nodePages(lane))
                .mapToObj(page -> places(lane, lane.firstPage() + page))
                .toList();
        List<BatchLocation> places = all(oldest);
        long end = places(lane, lane.firstPage() + oldest.size()).offset(0);
        boolean hasDelayed = places.stream().map(Delayed.Id::of).anyMatch(delayed::contains);
        List<Bytes> packed =
                oldest.stream().map(page -> new Bytes(page.packed())).toList();
        return Optional.of(new NewNode(
                IndexNode.ofPlaces(sequence, places, end, hasDelayed), new IndexNode.Content(packed, List.of())));
    }

    /** Replaces pages or roots by the node that holds them. */
    public void store(TopicPartition lane, NewNode made) {
        List<BatchLocation> places = all(made.content.places());
        stored.put(stored.find(lane.id()).orElseGet(() -> begin(lane, places)).with(made.node));
        if (made.node.hasDelayed()) {
            places.forEach(this::forgetDelayed);
        }
        long firstLeft = lane.firstPage() + made.content.pages().size();
        removePages(lane, firstLeft);
        lanes.put(lane.trimmed(firstLeft, lane.start(), 0));
    }

    private static StoredIndex begin(TopicPartition lane, List<BatchLocation> places) {
        int trimmed = (int) places.stream()
                        .filter(place -> place.offset() <= lane.start())
                        .count()
                - 1;
        long bytes =
                places.stream().limit(trimmed).mapToLong(BatchLocation::bytes).sum();
        return new StoredIndex(lane.id(), places.get(trimmed), bytes, List.of());
    }

    /** Removes batches of the stored part. */
    public void trim(TopicPartition lane, LaneIndex.Expiry expiry) {
        stored.find(lane.id())
                .orElseThrow()
                .from(expiry.first(), expiry.bytes())
                .ifPresentOrElse(stored::put, () -> stored.remove(lane.id()));
        lanes.put(lane.trimmed(lane.firstPage(), expiry.first().offset(), expiry.bytes())
                .with(lane.keeping(), expiry.first()));
    }

    /** Whether the batch with {@code offset} is in the stored part. */
    public boolean isStored(TopicPartition lane, long offset) {
        return stored.find(lane.id())
                .filter(index -> offset < index.newest().end())
                .isPresent();
    }

    /** The expiry of the whole stored part, if there is one. */
    public Optional<LaneIndex.Expiry> allStored(TopicPartition lane) {
        return stored.find(lane.id())
                .map(index -> new LaneIndex.Expiry(
                        places(lane, lane.firstPage()).at(0),
                        index.roots().stream().mapToLong(IndexNode::bytes).sum() - index.trimmedBytes(),
                        topics.compactions.of(lane).version()));
    }

    /** The first offset of the batch in memory that holds {@code offset}. */
    long batchStart(TopicPartition lane, long offset) {
        BatchLocations places = places(lane, pageHolding(lane, offset));
        return places.offset(places.holding(offset));
    }

    /**
     * Puts compacted batches in place of those from their first offset up to {@code next}.
     *
     * @param gone the size of the replaced batches
     */
    void replace(TopicPartition lane, List<BatchLocation> places, BatchLocation next, long gone) {
        BatchLocation first = places.get(0);
        IndexNode node = IndexNode.ofPlaces(first.sequence(), places, next.offset(), false);
        StoredIndex index = stored.find(lane.id()).orElseGet(() -> new StoredIndex(lane.id(), first, 0, List.of()));
        StoredIndex changed = first.offset() == lane.start()
                ? new StoredIndex(lane.id(), first, 0, index.roots()).replacing(node, next, gone + index.trimmedBytes())
                : index.replacing(node, next, gone);
        stored.put(changed);
        lanes.put(lane.trimmed(dropPages(lane, next.offset()), lane.start(), gone - node.bytes())
                .with(lane.keeping(), changed.oldest()));
    }

    /**
     * Removes the batches before {@code offset} from the pages, and returns the first page left.
     */
    private long dropPages(TopicPartition lane, long offset) {
        long left = pageHolding(lane, offset);
        for (long page = lane.firstPage(); page <= left; page++) {
            List<BatchLocation> all = places(lane, page).all();
            all.stream().filter(place -> place.offset() < offset).forEach(this::forgetDelayed);
            if (page == left && all.get(0).offset() < offset) {
                List<BatchLocation> rest =
                        all.stream().filter(place -> place.offset() >= offset).toList();
                pages.put(new IndexPage(
                        IndexPage.Id.of(lane.id(), page),
                        BatchLocations.pages(rest).get(0)));
            }
        }
        removePages(lane, left);
        return left;
    }

    /** Frees the index of an emptied lane, except for the newest batch, which an open transaction may look for. */
    public void shrink(TopicPartition lane) {
        dropPages(lane, newest(lane).offset());
        topics.timestamps.removeOlder(lane.id());
    }

    /** Marks the batches that have {@code tag} as aborted, from {@code offset} on. */
    void abort(TopicPartition lane, int tag, long offset) {
        for (long page = pageHolding(lane, offset); page <= lane.lastPage(); page++) {
            BatchLocations before = places(lane, page);
            BatchLocations after = before.aborted(tag, offset);
            if (!after.equals(before)) {
                pages.put(new IndexPage(IndexPage.Id.of(lane.id(), page), after));
            }
        }
    }

    /** The size of the roots before {@code end}. */
    long storedBytes(TopicPartition lane, long end) {
        return stored.find(lane.id()).orElseThrow().roots().stream()
                .filter(root -> root.end() <= end)
                .mapToLong(IndexNode::bytes)
                .sum();
    }

    /** The newest batch of a lane that is not empty. */
    public BatchLocation newest(TopicPartition lane) {
        BatchLocations places = places(lane, lane.lastPage());
        return places.at(places.count() - 1);
    }

    /** Whether the batch that holds {@code offset} is in memory, and is a marker or aborted. */
    boolean isHidden(TopicPartition lane, long offset) {
        BatchLocations places = places(lane, pageHolding(lane, offset));
        return offset >= places.offset(0) && !places.at(places.holding(offset)).isVisible();
    }

    /**
     * Estimates the size of the stable batches from {@code offset} on that were appended by {@code
     * timeNanos}. It leaves out the roots that have younger ones.
     */
    public long bytesUntil(TopicPartition lane, long offset, long timeNanos) {
        long bytes = 0;
        for (IndexNode root : stored.find(lane.id()).map(StoredIndex::roots).orElse(List.of())) {
            bytes += root.end() > offset && root.lastAtNanos() <= timeNanos ? root.bytes() : 0;
        }
        long end = topics.stableEnd(lane);
        long last = Math.min(lane.lastPage(), pageHolding(lane, offset) + 2 * IndexNode.PAGES);
        for (long page = pageHolding(lane, offset); page <= last; page++) {
            BatchLocations places = places(lane, page);
            for (int i = places.holding(offset); i < places.count(); i++) {
                BatchLocation place = places.at(i);
                bytes += place.offset() < end && place.timeNanos() <= timeNanos ? place.bytes() : 0;
            }
        }
        return bytes;
    }

    /** Removes the row of a batch that was delayed. */
    void forgetDelayed(BatchLocation place) {
        delayed.removeIfPresent(Delayed.Id.of(place));
    }

    /** Removes the pages of a lane before the page {@code end}. */
    void removePages(TopicPartition lane, long end) {
        for (long page = lane.firstPage(); page < end; page++) {
            pages.remove(IndexPage.Id.of(lane.id(), page));
        }
    }

    /** The oldest batch of a lane. */
    BatchLocation oldest(TopicPartition lane) {
        if (lane.isEmpty()) {
            return BatchLocation.NONE;
        }
        BatchLocations places = places(lane, lane.firstPage());
        return lane.start() < places.offset(0)
                ? stored.find(lane.id()).orElseThrow().oldest()
                : places.at(places.holding(lane.start()));
    }

    BatchLocations places(TopicPartition lane, long page) {
        return pages.find(IndexPage.Id.of(lane.id(), page)).orElseThrow().places();
    }

    /** The page with {@code offset}, or the first one if the offset is in the stored part. */
    private long pageHolding(TopicPartition lane, long offset) {
        long low = lane.firstPage();
        long high = lane.lastPage();
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (places(lane, middle).offset(0) <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private static List<BatchLocation> all(List<BatchLocations> pages) {
        return pages.stream().flatMap(page -> page.all().stream()).toList();
    }
}
