package io.windlass.features.queue.compaction;

import io.windlass.base.check.Invariant;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.BatchException;
import io.windlass.features.queue.batch.BatchFilter;
import io.windlass.features.queue.batch.Fragment;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.batch.RecordBatchReader;
import io.windlass.features.queue.state.Compaction;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.AppendFragment;
import io.windlass.features.queue.topics.QueueLog;
import io.windlass.features.queue.topics.StoreIndex;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * One pass of compaction over one lane. It maps the keys of the new messages, as many as its memory
 * takes, and then copies the lane up to there. The newest batch is never copied: the index in
 * memory ends with it.
 *
 * <p>A pass that another leader has begun goes on where that stopped, and maps no further than it
 * did. Otherwise a tombstone could go while an older message of its key stays.
 */
final class Cleaner implements LogJob<Topics> {
    /** The work of a step, in bytes that it reads or decompresses. */
    private static final int STEP_BYTES = 1 << 20;

    private static final int BATCH_WORK = 1 << 10;
    private static final int RECORD_WORK = 64;

    /** Fits the smallest frame of a log, with room to spare. */
    private static final int CHUNK_BYTES_MAX = 128 << 10;

    /** Ends a pass whose chunks retention keeps overtaking. */
    private static final int RESTARTS_MAX = 20;

    /**
     * In place of the time of cleaning: a batch was too large to rewrite, and still has replaced messages. All later
     * tombstones stay, since they may be the ones that delete those.
     */
    private static final long LEFT_WHOLE = Long.MAX_VALUE / 2;

    private final Unpacker unpacker;
    private final TopicPartition.Id id;
    private final Compaction begun;
    private final long oldNanos;
    private final long tombstoneNanos;
    private final long mapLimit;
    private final long newestOffset;
    private final long heldBytes;
    private final KeyOffsets keys;

    private long mappedEnd;
    private boolean isMapped;
    private Optional<Chunk> chunk = Optional.empty();
    private long expectedCursor;
    private int restarts;
    private int work;

    /** A chunk that waits until the fragments of its large batch are logged under {@link #fragmentsId}. */
    private Optional<Compact> waiting = Optional.empty();

    private final Deque<Fragment> fragments = new ArrayDeque<>();
    private long fragmentsId;
    private int largeBytes;

    /** Whether the pass has met a batch that is {@link #LEFT_WHOLE}. */
    private boolean hasLeftOlder;

    /** Takes the memory of a pass over the messages that were appended by {@code oldNanos}. */
    Cleaner(Unpacker unpacker, Topics rows, TopicPartition lane, long oldNanos) {
        this.unpacker = unpacker;
        this.id = lane.id();
        this.begun = rows.compactions.of(lane);
        this.oldNanos = oldNanos;
        this.tombstoneNanos = BatchLocation.nanos(rows.configs.of(id.topic()).deleteRetentionMillis());
        this.mapLimit = begun.running().exists() ? begun.running().mappedEnd() : rows.stableEnd(lane);
        this.newestOffset = rows.indexes.newest(lane).offset();
        this.mappedEnd = begun.dirtyStart(lane);
        this.expectedCursor = begun.cursor(lane);
        MemoryPool memory = unpacker.memory();
        long slots = Math.min(4 * (mapLimit - mappedEnd), memory.free() / 2 / KeyOffsets.SLOT_BYTES);
        int slotsMax = Integer.highestOneBit((int) Math.max(KeyOffsets.SLOTS_MIN, Math.min(slots, 1 << 26)));
        this.keys = new KeyOffsets(slotsMax);
        this.heldBytes = (long) slotsMax * KeyOffsets.SLOT_BYTES + chunkBytes();
        memory.acquire(heldBytes);
    }

    private int chunkBytes() {
        return (int) Math.min(CHUNK_BYTES_MAX, unpacker.memory().limit() / 16);
    }

    @Override
    public void close() {
        unpacker.memory().release(heldBytes + largeBytes);
    }

    @Override
    public Optional<Step<Topics>> next(Topics rows, long nowNanos) {
        return rows.lane(id)
                .filter(lane -> rows.configs.of(id.topic()).isCompacted() && lane.start() < newestOffset)
                .filter(lane -> rows.compactions.of(lane).finished().equals(begun.finished()))
                .flatMap(lane -> isMapped ? copying(rows, lane, nowNanos) : Optional.of(mapping(rows, lane)));
    }

    private Step<Topics> mapping(Topics rows, TopicPartition lane) {
        mappedEnd = Math.max(mappedEnd, lane.start());
        LaneIndex index = rows.indexes.from(lane, mappedEnd, STEP_BYTES / BATCH_WORK);
        return log -> {
            QueueLog batches = new QueueLog(log);
            work = 0;
            index.walk(batches, mappedEnd, place -> map(batches, place) && work < STEP_BYTES);
            isMapped |= mappedEnd >= mapLimit;
            return Optional.empty();
        };
    }

    /** Adds the keys of a batch, and returns whether the map takes more. */
    private boolean map(QueueLog log, BatchLocation place) {
        isMapped = mappedEnd >= mapLimit
                || (place.timeNanos() > oldNanos && !begun.running().exists());
        if (!isMapped) {
            LoggedBatch logged = log.batch(place);
            scan(logged, place, (index, offset, record) -> {
                if (offset >= mappedEnd && !isMapped) {
                    isMapped = offset >= mapLimit
                            || !record.key().map(key -> keys.put(key, offset)).orElse(true);
                    mappedEnd = offset;
                }
            });
            mappedEnd = isMapped ? mappedEnd : logged.end();
        }
        return !isMapped;
    }

    private Optional<Step<Topics>> copying(Topics rows, TopicPartition lane, long nowNanos) {
        if (waiting.isPresent()) {
            return nextOfLarge(rows, waiting.get()).map(command -> log -> Optional.of(command));
        }
        if (!rows.indexes.mergeableCompacted(lane).isEmpty()) {
            return Optional.of(log -> Optional.of(new StoreIndex(id)));
        }
        Compaction now = rows.compactions.of(lane);
        long cursor = now.cursor(lane);
        if (cursor != expectedCursor) {
            restarts++;
            chunk = Optional.empty();
            expectedCursor = cursor;
        }
        if (restarts > RESTARTS_MAX || cursor >= copyEnd() || !now.takes(Math.min(mappedEnd, mapLimit))) {
            return Optional.empty();
        }
        Chunk open = chunk.orElseGet(() -> new Chunk(cursor, chunkBytes()));
        chunk = Optional.of(open);
        LaneIndex index = rows.indexes.from(lane, open.end(), STEP_BYTES / BATCH_WORK);
        return Optional.of(log -> copy(new QueueLog(log), index, open, nowNanos));
    }

    /** The pass copies the batches that begin before this offset. */
    private long copyEnd() {
        return Math.max(begun.finished().offset(), Math.min(mappedEnd, newestOffset));
    }

    private Optional<Command<Topics>> copy(QueueLog log, LaneIndex index, Chunk open, long nowNanos) {
        List<BatchLocation> next = new ArrayList<>();
        work = 0;
        index.walkAll(log, open.end(), place -> {
            if (place.offset() >= copyEnd() || !open.takes(place)) {
                return !next.add(place);
            }
            clean(log, place, open, nowNanos);
            return work < STEP_BYTES;
        });
        if (next.isEmpty()) {
            return Optional.empty();
        }
        chunk = Optional.empty();
        expectedCursor = next.get(0).offset();
        Compact command = open.command(id, next.get(0), Math.min(mappedEnd, mapLimit), expectedCursor >= copyEnd());
        if (command.first().size() <= Batch.BYTES_MAX) {
            return Optional.of(command);
        }
        waiting = Optional.of(command);
        fragments.addAll(Fragment.of(command.first()));
        fragmentsId = -nowNanos - expectedCursor;
        return Optional.empty();
    }

    private Optional<Command<Topics>> nextOfLarge(Topics rows, Compact command) {
        unpacker.memory().acquire(command.bytes() - largeBytes);
        largeBytes = command.bytes();
        if (!fragments.isEmpty()) {
            return rows.numbered(id.topic())
                    .map(topic -> new AppendFragment(topic.id(), id.partition(), fragmentsId, 0, fragments.remove()));
        }
        waiting = Optional.empty();
        return rows.largeBatches
                .find(fragmentsId)
                .map(row -> command.withFirst(
                        Fragment.stub(command.first(), row.id(), row.events().last())));
    }

    /** Adds what stays of a batch to the chunk. Markers and aborted batches never stay. */
    private void clean(QueueLog log, BatchLocation place, Chunk open, long nowNanos) {
        LoggedBatch logged = log.batch(place);
        long cleanedAt = log.cleanedAtNanos(place);
        hasLeftOlder |= cleanedAt == LEFT_WHOLE;
        // A resumed pass has not seen the batches before its cursor.
        boolean keepsTombstones =
                hasLeftOlder || begun.running().exists() || cleanedAt == 0 || cleanedAt + tombstoneNanos > nowNanos;
        BitSet kept = new BitSet();
        BitSet tombstones = new BitSet();
        boolean isWhole = scan(logged, place, (index, offset, record) -> {
            boolean isTombstone = record.key().isPresent() && !record.hasValue();
            boolean stays = offset >= open.from()
                    && (keepsTombstones || !isTombstone)
                    && record.key().filter(key -> keys.hasLater(key, offset)).isEmpty();
            kept.set(index, stays);
            tombstones.set(index, stays && isTombstone);
        });
        open.replace(place, logged.end());
        if (!isWhole) {
            open.keep(logged, 0, false);
        } else if (!kept.isEmpty()) {
            Optional<LoggedBatch> rest = rest(logged, kept);
            hasLeftOlder |= rest.isEmpty();
            long since = cleanedAt == 0 && logged.end() <= mappedEnd ? nowNanos : cleanedAt;
            open.keep(rest.orElse(logged), rest.isEmpty() ? LEFT_WHOLE : since, !hasLeftOlder && !tombstones.isEmpty());
        }
    }

    private Optional<LoggedBatch> rest(LoggedBatch logged, BitSet kept) {
        try {
            return kept.cardinality() == logged.batch().count()
                    ? Optional.of(logged)
                    : BatchFilter.keep(logged.batch(), kept, unpacker)
                            .map(rest -> new LoggedBatch(logged.offset(), rest));
        } catch (BatchException e) {
            throw new Invariant("a batch could be read only once", e);
        }
    }

    private interface RecordVisitor {
        void take(int index, long offset, RecordBatchReader.Outline record);
    }

    /**
     * Visits the messages of a batch; false if it is one that an earlier version stored damaged.
     */
    private boolean scan(LoggedBatch logged, BatchLocation place, RecordVisitor visitor) {
        work += BATCH_WORK + place.bytes();
        if (!place.isVisible()) {
            return true;
        }
        try (RecordBatchReader records = new RecordBatchReader(logged.batch(), unpacker)) {
            for (int index = 0; index < logged.batch().count(); index++) {
                work += RECORD_WORK + records.next();
                visitor.take(index, logged.offset() + records.offsetDelta(), records.outline());
            }
            return true;
        } catch (BatchException damaged) {
            return false;
        }
    }
}
