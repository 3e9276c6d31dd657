package io.windlass.metrics.alertstore;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.Tenant;

/**
 * A text under a kind and a name.
 *
 * @param text JSON that {@code metrics.alerting} reads
 */
public record Entry(
        Id id,
        @Property(value = "", max = Entry.TEXT_CHARS_MAX) String text) {
    static final RecordTable<Id, Entry> ROWS = RecordTable.of("alert-entries", Id.class, Entry.class);

    public static final int TEXT_CHARS_MAX = 20_000;

    /** Names an entry. */
    record Id(@Tenant int tenant, Kind kind, String name) {}

    /** Kinds of entries, with how many of each a tenant may have. Alerts and groups are admitted by name before. */
    public enum Kind implements StoredCode {
        RULES(1, 10_000),
        RECEIVER(2, 2_000),
        ROUTE(3, 2_000),
        INHIBITION(4, 1_000),
        SILENCE(5, 10_000),
        ALERT(6, 100_000),
        GROUP(7, 100_000),
        MESSAGE(8, 10_000),
        SCRAPE(9, 1_000),
        CONFIG(10, 100),
        TEMPLATE(11, 1_000),
        SCRAPE_CONFIG(20, 1_000);

        private final int code;
        private final int countMax;

        Kind(int code, int countMax) {
            this.code = code;
            this.countMax = countMax;
        }

        @Override
        public int code() {
            return code;
        }

        /** Whether the leader's rounds write entries of this kind. */
        boolean isOfRounds() {
            return this == ALERT || this == GROUP || this == MESSAGE;
        }

        /** Whether entries of this kind may hold secrets, and are therefore sealed as a whole. */
        public boolean isSealed() {
            return this == RECEIVER || this == SCRAPE || this == SCRAPE_CONFIG || this == CONFIG;
        }

        /** Whether clients never read or write entries of this kind. */
        public boolean isInternal() {
            return code > SCRAPE.code;
        }

        public int countMax() {
            return countMax;
        }
    }

    /**
     * The number of entries of a kind.
     *
     * @param key whose they are
     */
    record Tally(Key key, int count) {
        static final RecordTable<Key, Tally> ROWS = RecordTable.of("alert-tallies", Key.class, Tally.class);

        /** A kind of a tenant. */
        record Key(int tenant, Kind kind) {}
    }

    /**
     * The number of changes of a tenant's entries.
     *
     * @param number rises with each
     */
    record Version(int tenant, long number) {
        static final RecordTable<Integer, Version> ROWS =
                RecordTable.of("alert-versions", Integer.class, Version.class);
    }
}
