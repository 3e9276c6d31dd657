package io.windlass.server.chaos.year;

import io.windlass.kernel.record.archive.RecordArchive;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The limits of a node's memory and replay. The number of customers is steady, so a table must not grow unless it is
 * listed here, and the heap may grow only with the tables and the caches of the logs.
 */
final class GrowthLimits {
    private static final long HEAP_NOISE_BYTES = 6 << 20;
    private static final long TABLE_NOISE_BYTES = 2 << 20;
    private static final long ROW_BYTES_MAX = 1_000;
    private static final long NOISE_ROWS = 16;
    private static final int PARTITIONS = 2;

    /** A partition keeps this much of its newest log in memory, for streams and webhooks. */
    private static final long LOG_CACHE_BYTES = 8 << 20;

    /** The next snapshot waits until the log has half the size of the last one, and an event has 50 bytes or more. */
    private static final int SNAPSHOT_BYTES_PER_EVENT = 100;

    private static final Pattern REPLAYED = Pattern.compile("partition (\\d+) replayed \\d+ frames with (\\d+) events");

    private final Findings findings;
    private final long noiseRows;
    private final Map<String, Long> rowsMax = new HashMap<>();

    GrowthLimits(BusinessDay last, Findings findings) {
        this.findings = findings;
        this.noiseRows = NOISE_ROWS + 3L * last.cohort();
        long customers = last.plus(1).earlierCustomers();

        // The newest finished records stay, and older ones move to files.
        long newest = (long) PARTITIONS * RecordArchive.KEPT;
        allow(
                newest,
                "payments",
                "payment-orders",
                "payment-pages",
                "payment-book",
                "sandbox-book",
                "payouts",
                "payout-standings");
        allow(newest, "reservations", "reservation-bills", "reservation-keys", "reversals-given");
        allow(newest, "payment-refunds", "refund-standings", "payment-details", "payment-orderers", "reversals-taken");
        // A webhook lists its last thousand deliveries, beside 500 pending ones.
        allow(PARTITIONS * 1_500L, "webhook-deliveries");
        // Tombstones are purged by the thousand, and a season that has just ended is still in memory.
        allow(PARTITIONS * 1_024L + 6L * last.present().size(), "leaderboard-scores");
        // A closed account keeps its name and its statements. The main flows and the sellers have accounts too.
        allow(customers + 200, "accounts", "account-details");
        allow(PARTITIONS * (customers + 200), "account-names");
        // An erasure leaves a sign-out, a hash in each partition, and a gap in each of the user's past seasons.
        allow(PARTITIONS * customers, "user-records", "leaderboard-erasures", "leaderboard-archive-gaps");
        // Each night leaves the result of a reconciliation for both tenants.
        allow(2L * BusinessDay.YEAR, "payment-comparisons", "payment-reconciliations");
    }

    void checkMemory(Footprint early, Footprint late) {
        late.rows().forEach((table, rows) -> {
            long before = early.rows().getOrDefault(table, 0L);
            long max = rowsMax.getOrDefault(table, before + noiseRows);
            findings.check("growth of " + table, rows <= max, "from " + before + " to " + rows + " rows, above " + max);
        });
        long addedRows = Math.max(0, late.allRows() - early.allRows());
        long tables = late.tableBytes() - early.tableBytes();
        long heap = late.heapBytes() - early.heapBytes();
        long cached = late.logBytes().entrySet().stream()
                .mapToLong(log -> log.getValue() - early.logBytes().getOrDefault(log.getKey(), 0L))
                .map(added -> Math.max(0, Math.min(added, LOG_CACHE_BYTES)))
                .sum();
        String change = "from " + early + " to " + late;
        findings.check("growth of the tables", tables <= addedRows * ROW_BYTES_MAX + TABLE_NOISE_BYTES, change);
        findings.check("growth of the heap", heap <= Math.max(0, tables) + cached + HEAP_NOISE_BYTES, change);
    }

    /** Checks by the log of a start that each partition had a recent snapshot. Returns the replayed events. */
    long checkReplay(String log) {
        findings.check("replay", REPLAYED.matcher(log).find(), "the log reports none");
        long all = 0;
        for (Matcher line = REPLAYED.matcher(log); line.find(); ) {
            String partition = "partition " + line.group(1);
            Matcher snapshot = Pattern.compile(partition + " loaded the snapshot at \\S+ (\\d+) bytes")
                    .matcher(log);
            long bytes = snapshot.find() ? Long.parseLong(snapshot.group(1)) : 0;
            long events = Long.parseLong(line.group(2));
            // The crash may have ended the newest snapshot.
            long max = 2 * Math.max(Deployment.SNAPSHOT_EVENTS, bytes / SNAPSHOT_BYTES_PER_EVENT);
            findings.check(
                    "replay of " + partition,
                    events <= max,
                    events + " events follow a snapshot of " + bytes + " bytes");
            all += events;
        }
        return all;
    }

    private void allow(long rows, String... tables) {
        Stream.of(tables).forEach(table -> rowsMax.put(table, rows));
    }
}
