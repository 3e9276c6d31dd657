package io.windlass.features.keys;

import io.windlass.kernel.endpoint.GrantSystems;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The keys, the token secret and the ends of the audit trail. */
final class Keys {
    static final List<RowType<?>> TABLES = List.of(StoredKey.ROWS, Head.ROWS, Tally.ROWS);

    /** The maximum number of keys of a tenant. */
    static final int COUNT_MAX = 1_000;

    /** The expired keys of a tenant that stay listed. */
    static final int EXPIRED_KEPT = 100;

    /** Stands for all tenants, where a tenant is expected; the owner sees them all. */
    static final long EVERY_TENANT = -1;

    static final long NANOS_PER_MILLI = 1_000_000;

    final Records<String, StoredKey> keys;
    private final SortedRecords<StoredKey> index;
    private final SortedRecords<Tally> byCount;
    private final GroupIndex<StoredKey> byExpiry;
    private final Records<Integer, Head> heads;
    private final Records<Long, Tally> tallies;

    /**
     * The one row that belongs to no tenant.
     *
     * @param changes counts the changes of keys and of the secret
     */
    record Head(
            int zero,
            long changes,
            String secret,
            long secretSinceNanos,
            @Since(6) String previous,
            @Since(6) int incarnation) {
        static final RecordTable<Integer, Head> ROWS = RecordTable.of("key-ring", Integer.class, Head.class);
    }

    /**
     * The counters of a tenant, or of {@link #EVERY_TENANT}.
     *
     * @param lastAction the sequence of its newest action in the audit trail; 0 if there is none
     */
    record Tally(long tenant, int keys, long lastAction) {
        static final RecordTable<Long, Tally> ROWS = RecordTable.of("key-tallies", Long.class, Tally.class);
    }

    final GrantSystems systems;

    Keys(TableSource source, GrantSystems systems) {
        this.systems = systems;
        this.keys = StoredKey.ROWS.in(source);
        this.index = keys.sortedBy(key -> 0);
        this.byExpiry = new GroupIndex<>(keys, key -> Integer.toUnsignedLong(key.tenant()), StoredKey::expiresAtNanos);
        this.heads = Head.ROWS.in(source);
        this.tallies = Tally.ROWS.in(source);
        this.byCount = tallies.sortedBy(Tally::keys);
    }

    /** The tenant whose keys and actions {@code caller} sees. */
    static long visibleTo(Principal caller) {
        return caller.isOwner() ? EVERY_TENANT : Integer.toUnsignedLong(caller.tenant());
    }

    static boolean isVisible(int tenant, long visible) {
        return visible == EVERY_TENANT || visible == Integer.toUnsignedLong(tenant);
    }

    Optional<StoredKey> find(String keyId, long visible) {
        return keys.find(keyId).filter(key -> isVisible(key.tenant(), visible));
    }

    Head head() {
        return heads.find(0).orElseGet(() -> new Head(0, 0, "", 0, "", 0));
    }

    Tally tally(long tenant) {
        return tallies.find(tenant).orElseGet(() -> new Tally(tenant, 0, 0));
    }

    void put(StoredKey key) {
        changed(key, keys.contains(key.keyId()) ? 0 : 1);
        keys.put(key);
    }

    void remove(String keyId) {
        changed(keys.find(keyId).orElseThrow(), -1);
        keys.remove(keyId);
    }

    void setSecret(String secret, long sinceNanos, String previous, int incarnation) {
        heads.put(new Head(0, head().changes() + 1, secret, sinceNanos, previous, incarnation));
    }

    void recorded(long tenant, long sequence) {
        tallies.put(new Tally(tenant, tally(tenant).keys(), sequence));
    }

    /** The committed keys in the order of their ids. */
    List<StoredKey> all() {
        List<StoredKey> all = new ArrayList<>(index.between(0, 0, Integer.MAX_VALUE));
        all.sort(Comparator.comparing(StoredKey::keyId));
        return all;
    }

    /** The committed keys that expired before the last {@link #EXPIRED_KEPT} of their tenant. */
    List<StoredKey> surplus(Deadlines deadlines) {
        List<StoredKey> surplus = new ArrayList<>();
        for (Tally tally : byCount.between(EXPIRED_KEPT + 1, Long.MAX_VALUE, Integer.MAX_VALUE)) {
            if (deadlines.isDue(byExpiry.end(tally.tenant(), 0, EXPIRED_KEPT + 1))) {
                List<StoredKey> expired = byExpiry.due(tally.tenant(), deadlines, Integer.MAX_VALUE);
                surplus.addAll(expired.subList(0, expired.size() - EXPIRED_KEPT));
            }
        }
        return surplus;
    }

    KeyRing ring() {
        Head head = head();
        return new KeyRing(
                head.changes(),
                all().stream()
                        .filter(key -> !key.isRevoked())
                        .map(key -> key.published(systems))
                        .toList(),
                head.secret(),
                head.secretSinceNanos() / NANOS_PER_MILLI,
                head.previous(),
                head.incarnation());
    }

    private void changed(StoredKey key, int more) {
        Head head = head();
        setSecret(head.secret(), head.secretSinceNanos(), head.previous(), head.incarnation());
        Tally tally = tally(Integer.toUnsignedLong(key.tenant()));
        tallies.put(new Tally(tally.tenant(), tally.keys() + more, tally.lastAction()));
    }
}
