package io.windlass.features.leaderboard.keyspace;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.record.archive.RehearsedIndex;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Rehearsal;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The hashes and expiries of one partition. A deleted hash loses its name at once and its fields
 * later, so no event has to walk a large hash. Used on the partition's loop.
 */
public final class Keyspace {
    private static final long MILLI = 1_000_000;

    public final Records<Integer, KeyLock> locks;

    private final Records<Id128, KeyRow> keys;
    private final Records<HashField.Id, HashField> fields;
    private final Records<Long, DeletedHash> deleted;
    private final GroupIndex<KeyRow> hashesByTenant;
    private final GroupIndex<KeyRow> byExpiry;
    private final GroupIndex<HashField> fieldsByHash;
    private final SortedRecords<DeletedHash> oldestDeleted;
    private final SortedRecords<KeyRow> byHash;
    private final KeyChanges changes = new KeyChanges();
    private final Optional<Keyspace> committed;
    private final RowOrder<KeyRow> hashOrder;
    private final RowOrder<KeyRow> expiryOrder;
    private final RowOrder<HashField> fieldOrder;

    /** An index of the committed rows, or of those of a draft. */
    private interface RowOrder<R> {
        List<R> between(long group, long from, long to, int limit);
    }

    /** A deleted hash, and the number of its fields that still take memory. */
    public record DeletedHash(long hash, long size) {
        static final RecordTable<Long, DeletedHash> ROWS =
                RecordTable.of("redis-deleted-hashes", Long.class, DeletedHash.class);
    }

    /** Creates the state over the tables of {@code source}; a draft needs the {@code committed} one. */
    public Keyspace(TableSource source, Optional<Keyspace> committed) {
        this.committed = committed;
        locks = KeyLock.ROWS.in(source);
        keys = KeyRow.ROWS.in(source);
        fields = HashField.ROWS.in(source);
        deleted = DeletedHash.ROWS.in(source);
        hashesByTenant = new GroupIndex<>(keys, row -> row.isHash() ? row.tenant() : GroupIndex.NONE, KeyRow::namedAt);
        byExpiry = new GroupIndex<>(
                keys, row -> row.expiresAtMillis() == KeyRow.NEVER ? GroupIndex.NONE : 0, KeyRow::expiresAtMillis);
        fieldsByHash = new GroupIndex<>(fields, field -> field.id().hash(), HashField::order);
        oldestDeleted = deleted.sortedBy(DeletedHash::hash);
        byHash = keys.sortedBy(row -> row.contents().hash(), KeyRow::isHash);
        keys.follow(changes);
        Keyspace indexed = committed.orElse(this);
        hashOrder = order(indexed.hashesByTenant, keys, source);
        expiryOrder = order(indexed.byExpiry, keys, source);
        fieldOrder = order(indexed.fieldsByHash, fields, source);
    }

    private static <K, R> RowOrder<R> order(GroupIndex<R> index, Records<K, R> rows, TableSource source) {
        return source instanceof Rehearsal tables ? new RehearsedIndex<>(index, rows, tables)::between : index::between;
    }

    public Optional<KeyLock> lock(int tenant, long id) {
        return locks.find(tenant).filter(lock -> lock.id() == id);
    }

    /** The committed locks whose lease has ended. */
    public List<KeyLock> overdue(Deadlines deadlines) {
        return IntStream.range(0, (int) locks.count())
                .mapToObj(locks::at)
                .filter(lock -> deadlines.isDue(lock.untilNanos()))
                .toList();
    }

    public boolean isEmpty() {
        return keys.count() == 0;
    }

    /** Whether a committed hash has a {@link BoardKeys#tag}. It may read all of them. */
    public boolean hasTags() {
        return changes.byTenant.keySet().stream()
                .anyMatch(tenant -> hashes(tenant, 0, Integer.MAX_VALUE).stream()
                        .anyMatch(row -> BoardKeys.tag(row.id()).isPresent()));
    }

    /** Whether a committed row of this name was written after {@code sequence}, even one that is gone. */
    public boolean wasWrittenAfter(Id128 name, long sequence) {
        Keyspace known = committed.orElse(this);
        return known.find(name)
                        .map(KeyRow::changedAt)
                        .orElse(known.changes.gone.getOrDefault(name, known.changes.forgotten))
                > sequence;
    }

    /** The tables {@code first}, and then those of keys. */
    public static List<RowType<?>> tablesAfter(RowType<?>... first) {
        List<RowType<?>> tables = new ArrayList<>(List.of(first));
        tables.addAll(List.of(KeyRow.ROWS, HashField.ROWS, DeletedHash.ROWS));
        return List.copyOf(tables);
    }

    /** The row of a key, which may have expired. Without any such rows it costs no lookup. */
    public Optional<KeyRow> find(Id128 name) {
        return keys.count() == 0 ? Optional.empty() : keys.find(name);
    }

    /** The hash with this name, unless it has expired. */
    public Optional<KeyRow> hash(Id128 name, Moment moment) {
        Optional<KeyRow> row = find(name);
        return row.isPresent() && row.get().isHash() && !row.get().hasExpired(moment) ? row : Optional.empty();
    }

    /** Whether the leaderboard with this name has expired and waits for its deletion. */
    public boolean hasLeaderboardExpired(Id128 name, Moment moment) {
        Optional<KeyRow> row = find(name);
        return row.isPresent() && !row.get().isHash() && row.get().hasExpired(moment);
    }

    /** The committed hash of a field, unless it is deleted. */
    public Optional<KeyRow> ownerOf(HashField field) {
        return byHash.between(field.id().hash(), field.id().hash(), 1).stream().findFirst();
    }

    public Optional<HashField> field(long hash, String name) {
        return fields.find(new HashField.Id(hash, name));
    }

    /** Up to {@code limit} committed fields of a hash, from the order {@code from} on. */
    public List<HashField> fields(long hash, long from, int limit) {
        return fieldOrder.between(hash, from, Long.MAX_VALUE, limit);
    }

    /**
     * Up to {@code limit} committed hashes of a tenant that were named at {@code from} or later.
     */
    public List<KeyRow> hashes(int tenant, long from, int limit) {
        return hashOrder.between(tenant, from, Long.MAX_VALUE, limit);
    }

    /** The number of a tenant's committed hashes. */
    public long countHashes(int tenant) {
        return committed.isPresent()
                ? hashes(tenant, 0, Integer.MAX_VALUE).size()
                : changes.byTenant.getOrDefault(tenant, 0L);
    }

    /** Up to {@code limit} committed keys that have expired at {@code nowMillis}. */
    public List<KeyRow> expired(long nowMillis, int limit) {
        return expiryOrder.between(0, Long.MIN_VALUE, nowMillis, limit);
    }

    /** The same, and the next expiry is a deadline. */
    public List<KeyRow> expired(Deadlines deadlines, int limit) {
        long nowMillis = deadlines.nowNanos() / MILLI;
        long nextMillis = byExpiry.end(0, nowMillis + 1, 1);
        if (nextMillis < Long.MAX_VALUE / MILLI) {
            deadlines.timer().accept(nextMillis * MILLI);
        }
        return expired(nowMillis, limit);
    }

    /** Up to {@code limit} committed hashes that are deleted and still have fields. */
    public List<DeletedHash> deleted(int limit) {
        return oldestDeleted.between(0, Long.MAX_VALUE, limit);
    }

    /** Stores a key, and deletes another hash that had its name. Called by events only. */
    public void put(KeyRow row) {
        find(row.name())
                .filter(old -> old.contents().hash() != row.contents().hash())
                .ifPresent(this::delete);
        if (!row.isHash() && row.expiresAtMillis() == KeyRow.NEVER) {
            removeExpiry(row.name());
        } else {
            keys.put(row);
        }
    }

    /** Deletes a key's row, and leaves its fields to {@link #purge}. Called by events only. */
    public void delete(KeyRow row) {
        keys.remove(row.name());
        if (row.contents().size() > 0) {
            deleted.put(new DeletedHash(row.contents().hash(), row.contents().size()));
        }
    }

    /** Removes the expiry of a leaderboard, if it has one. Called by events only. */
    public void removeExpiry(Id128 name) {
        find(name).filter(row -> !row.isHash()).ifPresent(this::delete);
    }

    /** Gives a hash another name, and deletes the key that had it. Called by events only. */
    public void rename(KeyRow row, Id128 name, String id, Moment moment) {
        long now = moment.sequence();
        keys.remove(row.name());
        put(new KeyRow(name, row.tenant(), id, row.contents(), now, now, row.expiresAtMillis()));
    }

    /** Sets a field and returns the new contents of its hash. Called by events only. */
    public KeyRow.Contents set(int tenant, KeyRow.Contents before, String name, String value) {
        Optional<HashField> old = field(before.hash(), name);
        long order = old.map(HashField::order).orElse(before.added() + 1);
        fields.put(new HashField(new HashField.Id(before.hash(), name), tenant, order, value));
        return old.isPresent() ? before : new KeyRow.Contents(before.hash(), before.size() + 1, order);
    }

    /** Removes a field and returns the new contents of its hash. Called by events only. */
    public KeyRow.Contents remove(KeyRow.Contents before, String name) {
        HashField.Id id = new HashField.Id(before.hash(), name);
        if (!fields.contains(id)) {
            return before;
        }
        fields.remove(id);
        return new KeyRow.Contents(before.hash(), before.size() - 1, before.added());
    }

    /** Frees fields of a deleted hash. Called by events only. */
    public void purge(long hash, List<String> names) {
        KeyRow.Contents left =
                new KeyRow.Contents(hash, deleted.find(hash).orElseThrow().size(), 0);
        for (String name : names) {
            left = remove(left, name);
        }
        if (left.size() == 0) {
            deleted.remove(hash);
        } else {
            deleted.put(new DeletedHash(hash, left.size()));
        }
    }

    /** Counts hashes, and remembers the last change of the most recently deleted keys. */
    private static final class KeyChanges implements RecordFollower<KeyRow> {
        private static final int ENTRY_BYTES = 64;
        private static final int GONE_MAX = 1_000;

        private final Map<Integer, Long> byTenant = new HashMap<>();
        private final Map<Id128, Long> gone = new LinkedHashMap<>();
        private long forgotten;

        @Override
        public void leaves(int row, KeyRow key) {
            byTenant.merge(key.tenant(), key.isHash() ? -1L : 0L, Long::sum);
            gone.put(key.name(), key.changedAt());
            if (gone.size() > GONE_MAX) {
                forgotten =
                        Math.max(forgotten, gone.remove(gone.keySet().iterator().next()));
            }
        }

        @Override
        public void enters(int row, KeyRow key) {
            byTenant.merge(key.tenant(), key.isHash() ? 1L : 0L, Long::sum);
            gone.remove(key.name());
        }

        @Override
        public long memoryBytes() {
            return (long) byTenant.size() * ENTRY_BYTES;
        }
    }

    /** Deletes the hashes and expiries that are not wanted. Works on committed rows. */
    public void keep(Predicate<KeyRow> isWanted) {
        // The last row fills the place of a removed one.
        for (int place = (int) keys.count() - 1; place >= 0; place--) {
            KeyRow row = keys.at(place);
            if (!isWanted.test(row)) {
                delete(row);
            }
        }
    }

    public long count() {
        return keys.count();
    }

    /** The committed key at a place, from 0. */
    public KeyRow at(int place) {
        return keys.at(place);
    }
}
