package io.windlass.server.replica;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import io.windlass.edge.listener.AnswerTimes;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PublishingFeature;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.rule.MessageType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The counts and times of one partition since the node's start. Used on its loop. */
public final class PartitionMeters {
    /** The range of the sync latency histogram, whose buckets grow by a fifth or less. */
    private static final Duration SYNC_MIN = Duration.ofNanos(100_000);

    private static final Duration SYNC_MAX = Duration.ofSeconds(1);

    private volatile long tableBytes;
    private volatile long lastingBytes;
    private volatile boolean isWritable = true;
    private final Map<Integer, Counter> events = new HashMap<>();
    private final Map<String, Counter> businessEvents = new HashMap<>();
    private final Map<String, AtomicLong> rows = new HashMap<>();
    private volatile long firstSequence = 1;
    private volatile int damagedFiles;
    private volatile long newestNanos;

    private final Utilization utilization = new Utilization();
    private final MeterRegistry registry;
    private final String number;
    private final Timer commits;
    private final Timer syncs;
    private final Timer snapshots;
    private final Counter failedSnapshots;
    private final Counter bytes;
    private final Counter freedBytes;
    private final Counter errors;
    private final Counter failures;
    private final Counter cuts;

    /** Registers the meters, with one event counter per event type of {@code features}. */
    public PartitionMeters(MeterRegistry registry, int partition, List<Feature<?>> features) {
        this.registry = registry;
        this.number = Integer.toString(partition);
        for (Feature<?> feature : features) {
            for (MessageType<?> type : feature.events()) {
                Counter counter = Counter.builder("windlass_events")
                        .description("Events committed")
                        .tag("partition", number)
                        .tag("type", type.name())
                        .register(registry);
                events.put(type.number(), counter);
            }
            if (feature instanceof PublishingFeature<?> publishing) {
                publishing.businessEvents().forEach(name -> businessEvents.put(name, business(name)));
            }
        }
        this.commits = AnswerTimes.timer("windlass_frame_commit")
                .description("Commit latency, from the decision of a frame to its commit")
                .tag("partition", number)
                .register(registry);
        this.syncs = Timer.builder("windlass_log_sync")
                .description("Duration of a write and fsync of the log")
                .tag("partition", number)
                .publishPercentileHistogram()
                .minimumExpectedValue(SYNC_MIN)
                .maximumExpectedValue(SYNC_MAX)
                .register(registry);
        this.snapshots = Timer.builder("windlass_snapshot")
                .description("Duration of a snapshot of the partition's tables")
                .tag("partition", number)
                .register(registry);
        this.failedSnapshots = counter("windlass_snapshot_failures", "Snapshots that could not be written or loaded");
        this.bytes = counter("windlass_log_bytes", "Bytes of frames made durable");
        this.freedBytes = counter("windlass_log_freed_bytes", "Bytes of old segments that were removed");
        this.errors =
                counter("windlass_partition_errors", "Requests that failed with an internal error in a partition");
        this.cuts = counter("windlass_log_cuts", "Unreadable last writes that a start has dropped");
        this.failures = counter("windlass_partition_failures", "Failures after which the partition was restarted");
    }

    private Counter business(String name) {
        return Counter.builder("windlass_business_events")
                .description("Business events, counted by the leader that committed them")
                .tag("partition", number)
                .tag("type", name)
                .register(registry);
    }

    private Counter counter(String name, String description) {
        return Counter.builder(name)
                .description(description)
                .tag("partition", number)
                .register(registry);
    }

    /** Registers gauges for table memory and its limit, writability, and the start of the log. */
    public void watchSpace(LongSupplier freeBytes) {
        gauge("windlass_log_first_position", () -> firstSequence)
                .description("Sequence of the oldest event that retention has kept in the log")
                .register(registry);
        gauge("windlass_log_damaged_segments", () -> damagedFiles)
                .description("Files of a replica with damage that could not be repaired")
                .register(registry);
        gauge("windlass_table_bytes", () -> tableBytes)
                .description("Memory used by the tables")
                .register(registry);
        gauge("windlass_table_limit_bytes", () -> lastingBytes + Math.max(0, freeBytes.getAsLong()))
                .description("Size to which the tables could grow if they took all free memory")
                .register(registry);
        gauge("windlass_writable", () -> isWritable ? 1 : 0)
                .description("0 while the partition refuses writes because the disk is full")
                .register(registry);
    }

    /** Removes all meters of the partition, whose replica has left this node. */
    void close() {
        Search.in(registry).tag("partition", number).meters().forEach(registry::remove);
    }

    /** Registers the replica lag gauge. */
    void watchLag(ReplicaLag lag) {
        gauge("windlass_replica_lag_seconds", lag::seconds)
                .description("Replication lag: the time that the replica needs to catch" + " up with the leader")
                .register(registry);
    }

    /** Records the memory use of the tables. */
    void memory(long bytesOfTables, long lasting) {
        lastingBytes = lasting;
        tableBytes = bytesOfTables;
    }

    /** Records the row count of {@code table}; the first call registers its gauge. */
    void rows(String table, long count) {
        AtomicLong known = rows.get(table);
        if (known == null) {
            known = new AtomicLong();
            rows.put(table, known);
            gauge("windlass_table_rows", known::get)
                    .description("Rows of a table: users, friendships, businesses and others")
                    .tag("table", table)
                    .register(registry);
        }
        known.setPlain(count);
    }

    /** Records whether the disk has space for more frames. */
    void room(boolean isEnough) {
        isWritable = isEnough;
    }

    /**
     * Records that the log now starts at {@code sequence}, after {@code freed} bytes were deleted.
     */
    void logEnded(long sequence, long freed) {
        firstSequence = sequence;
        freedBytes.increment((double) freed);
    }

    /** Records the time of the newest event. */
    void reached(long timeNanos) {
        newestNanos = timeNanos;
    }

    /** Compares the time of the log with {@code clock}. */
    public void watchTime(Clock clock) {
        gauge("windlass_log_ahead_seconds", () -> Math.max(0, newestNanos - clock.epochNanos()) / 1e9)
                .description("How far the time of the newest event is ahead of this node's clock")
                .register(registry);
    }

    void damagedFiles(int count) {
        damagedFiles = count;
    }

    /** A snapshot was made. */
    void snapshotMade(long nanos) {
        snapshots.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** A snapshot could not be made or read. */
    void snapshotFailed() {
        failedSnapshots.increment();
    }

    /** Registers the gauges of the replica's status. */
    public void watch(Supplier<ReplicaStatus> standing) {
        gauge("windlass_position", standing, ReplicaStatus::sequence)
                .description("Sequence of the newest committed event")
                .register(registry);

        gauge("windlass_term", standing, ReplicaStatus::term)
                .description("Current Raft term")
                .register(registry);
        gauge("windlass_leading", standing, now -> now.isLeading() ? 1 : 0)
                .description("1 on the partition's leader")
                .register(registry);
        gauge("windlass_quarantined", standing, now -> now.isQuarantined() ? 1 : 0)
                .description("1 for a replica whose state has diverged from the majority")
                .register(registry);
        gauge("windlass_partition_running", standing, now -> now.hasFailed() ? 0 : 1)
                .description("0 for a replica that has failed and has not recovered yet")
                .register(registry);
    }

    /** Registers the shares in use. */
    public void watchUtilization(DoubleSupplier memory, DoubleSupplier disk) {
        utilization.register(registry, number, memory, disk);
    }

    Utilization utilization() {
        return utilization;
    }

    void logCut() {
        cuts.increment();
    }

    /** The partition has stopped and will be started again. */
    void failed() {
        failures.increment();
    }

    /** Events of a type have committed. */
    public void counted(int type, int count) {
        events.get(type).increment(count);
    }

    void counted(String businessEvent, int count) {
        businessEvents.get(businessEvent).increment(count);
    }

    /** A frame has committed. */
    public void committed(long nanos) {
        commits.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Records a sync of {@code written} bytes. */
    public void synced(long written, long nanos) {
        bytes.increment((double) written);
        syncs.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Counts a request that failed with an exception. */
    void requestFailed() {
        errors.increment();
    }

    private Gauge.Builder<Supplier<Number>> gauge(String name, Supplier<Number> value) {
        return Gauge.builder(name, value).tag("partition", number);
    }

    private Gauge.Builder<?> gauge(
            String name, Supplier<ReplicaStatus> standing, ToDoubleFunction<ReplicaStatus> value) {
        return Gauge.builder(name, standing, now -> value.applyAsDouble(now.get()))
                .strongReference(true)
                .tag("partition", number);
    }
}
