package io.windlass.features.users;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.record.UserTable;
import io.windlass.kernel.record.UserTable.User;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The records of users, and their copy for the ports. */
final class Users implements RecordFollower<User> {
    static final RecordTable<Id128, User> ROWS = RecordTable.of("user-records", Id128.class, User.class);
    static final RecordTable<Integer, Counts> COUNTS = RecordTable.of("user-counts", Integer.class, Counts.class);
    static final RecordTable<Integer, UserSettings> SETTINGS =
            RecordTable.of("user-settings", Integer.class, UserSettings.class);
    static final long NANOS_PER_MILLI = 1_000_000;

    /** Above this many records, the oldest sign-outs are merged into one for their tenant. */
    static final int KEPT = 50_000;

    /** Up to this many records, a sign-out waits for {@link #TOKEN_MILLIS}. Nodes relay the table as a whole. */
    private static final int COUNT_MAX = 250_000;

    /** The longest life of usual tokens. The merge of an older sign-out ends none of them. */
    private static final long TOKEN_MILLIS = 86_400_000;

    private static final int PARTS = 1_024;
    private static final int ENTRY_BYTES = 104;
    private static final int MERGED_AT_ONCE = 1_000;

    private final Records<Id128, User> rows;
    private final Records<Integer, Counts> counts;
    private final Records<Integer, UserSettings> settings;
    private final SortedRecords<User> mergeable;
    private final List<Map<Id128, User>> parts = new ArrayList<>(Collections.nCopies(PARTS, Map.of()));

    /** The parts that no published table has, and that may change in place. */
    private final BitSet unpublished = new BitSet();

    /** The one row with the numbers of changes, and of users who have a rate. */
    record Counts(int zero, long changes, int rates) {}

    Users(TableSource source) {
        rows = ROWS.in(source);
        counts = COUNTS.in(source);
        settings = SETTINGS.in(source);
        mergeable = rows.sortedBy(row -> row.rate() > 0
                        || row.key()
                                .equals(UserKey.of(row.tenant(), UserTable.EVERYONE)
                                        .hash())
                ? 0
                : row.validSinceMillis());
        rows.follow(this);
    }

    /** Names a user in the log. */
    record UserKey(@Tenant int tenant, Id128 hash) {
        static UserKey of(int tenant, String name) {
            return new UserKey(tenant, Hashes.ofTenantText(tenant, name));
        }
    }

    User get(UserKey key) {
        return rows.find(key.hash).orElseGet(() -> new User(key.hash, key.tenant, 0, 0));
    }

    Counts counts() {
        return counts.find(0).orElseGet(() -> new Counts(0, 0, 0));
    }

    void put(UserKey key, long validSinceMillis, int rate) {
        int rates = counts().rates + Integer.signum(rate) - Integer.signum(get(key).rate());
        counts.put(new Counts(0, counts().changes + 1, rates));
        if (validSinceMillis == 0 && rate == 0) {
            rows.removeIfPresent(key.hash);
        } else {
            rows.put(new User(key.hash, key.tenant, validSinceMillis, rate));
        }
    }

    UserSettings settingsOf(int tenant) {
        return settings.find(tenant).orElseGet(() -> UserSettings.usual(tenant));
    }

    void put(UserSettings next) {
        counts.put(new Counts(0, counts().changes + 1, counts().rates));
        if (next.equals(UserSettings.usual(next.tenant()))) {
            settings.removeIfPresent(next.tenant());
        } else {
            settings.put(next);
        }
    }

    /** Ends the tokens that were issued up to {@code millis}. */
    void signOut(UserKey key, long millis) {
        User before = get(key);
        put(key, Math.max(before.validSinceMillis(), millis) + 1, before.rate());
    }

    /** The oldest committed sign-outs beyond {@link #KEPT}. */
    List<User> surplus() {
        return mergeable.between(1, Long.MAX_VALUE, (int) Math.max(0, Math.min(MERGED_AT_ONCE, rows.count() - KEPT)));
    }

    /** Those of the {@link #surplus} that leave although memory is free. */
    List<User> due(Deadlines deadlines) {
        return surplus().stream()
                .takeWhile(row -> rows.count() > COUNT_MAX
                        || deadlines.isDue((row.validSinceMillis() + TOKEN_MILLIS) * NANOS_PER_MILLI))
                .toList();
    }

    UserTable table() {
        unpublished.clear();
        return new UserTable(counts().changes, List.copyOf(parts), settings.sample(0, Integer.MAX_VALUE));
    }

    @Override
    public void leaves(int row, User user) {
        writablePart(user).remove(user.key());
    }

    @Override
    public void enters(int row, User user) {
        writablePart(user).put(user.key(), user);
    }

    private Map<Id128, User> writablePart(User user) {
        int index = Math.floorMod(user.key().low(), PARTS);
        if (!unpublished.get(index)) {
            parts.set(index, new HashMap<>(parts.get(index)));
            unpublished.set(index);
        }
        return parts.get(index);
    }

    @Override
    public long memoryBytes() {
        return rows.count() * ENTRY_BYTES;
    }
}
