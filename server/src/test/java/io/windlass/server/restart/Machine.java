package io.windlass.server.restart;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.log.LogReader;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Headroom;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.RaftConsensus;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.server.systems.Features;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One partition with all features, on a simulated disk that survives restarts. */
public final class Machine implements PartitionObserver {
    static final int SEGMENT_BYTES = 1 << 20;

    private final List<Feature<?>> features;
    private VirtualTime time = new VirtualTime();
    private final Random random = new Random(5);
    private final Disk disk;
    private final Limits.State state;
    private final List<String> notes = new ArrayList<>();
    private Partition partition;
    private SharedTable shared;
    private int segmentBytes = SEGMENT_BYTES;
    private int number = 1;
    private long skewNanos;
    private long readerNanos;
    private Headroom headroom = Headroom.AMPLE;
    private long mostMemory;
    private long memoryBytes;
    private boolean ready;
    private boolean failed;
    private int clusterFormat = FormatFeature.OLDEST_WRITTEN;

    /** Creates a machine without starting it. */
    public Machine(Disk disk, Limits.State state) {
        this(disk, state, Features.all());
    }

    /** Creates a machine with the given features. */
    Machine(Disk disk, Limits.State state, List<Feature<?>> features) {
        this.features = features;
        this.disk = disk;
        this.state = state;
    }

    /** The log has smaller files from the next boot on. */
    Machine withSegments(int bytes) {
        segmentBytes = bytes;
        return this;
    }

    /** Delays each task of the reader's loop by {@code nanos}, from the next boot on. */
    Machine withSlowReader(long nanos) {
        readerNanos = nanos;
        return this;
    }

    /** Starts one of several partitions on a disk, with a clock that is off, and does not wait for it. */
    Machine startAs(int partitionNumber, VirtualTime shared, long clockSkewNanos) {
        number = partitionNumber;
        skewNanos = clockSkewNanos;
        return join(shared, ReplicaLink.NONE, "1", List.of("1"));
    }

    LogSettings log() {
        return new LogSettings("partitions/" + number, number, segmentBytes, segmentBytes / 8, segmentBytes / 4);
    }

    /** Starts a process that is one node of a group, and does not wait for it. */
    Machine join(VirtualTime shared, ReplicaLink link, String node, List<String> nodes) {
        time = shared;
        random.setSeed(new Random(node.hashCode()).nextLong());
        start(link, node, nodes);
        return this;
    }

    /** Starts a new process on the disk; returns when it serves or has failed. */
    public Machine boot() {
        time.clear();
        notes.clear();
        ready = false;
        failed = false;
        mostMemory = 0;
        start(ReplicaLink.NONE, "1", List.of("1"));
        time.until(() -> ready || failed);
        return this;
    }

    private void start(ReplicaLink link, String node, List<String> nodes) {
        Loop reader = time.slow(readerNanos);
        PartitionPorts world =
                new PartitionPorts(disk, time.skewed(skewNanos), random::nextLong, time, time, reader, link);
        LogSettings log = log();
        partition = new Partition(
                number,
                features,
                world,
                new RaftConsensus(world, new RaftSettings(node, nodes, log, 40)),
                new LogReader(disk, log),
                limits(),
                this);
        partition.start();
    }

    /** Calls {@code PUT /v1/...} with names and values of fields, and waits for the reply. */
    public Reply call(String endpoint, Object... fields) {
        List<Reply> replies = new ArrayList<>();
        begin(replies::add, endpoint, fields);
        time.until(() -> !replies.isEmpty() || failed);
        if (replies.isEmpty()) {
            throw new AssertionError("the partition has failed: " + notes);
        }
        return replies.get(0);
    }

    /** Makes a call without waiting. */
    void begin(Consumer<Reply> onReply, String endpoint, Object... fields) {
        Map<String, Object> raw = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            raw.put((String) fields[i], fields[i + 1]);
        }
        begin(features.get(0), endpoint, raw, onReply);
    }

    Reply open(String account, String kind) {
        return open(account, kind, "USD");
    }

    /** Opens an account and waits for the reply. */
    public Reply open(String account, String kind, String currency) {
        return call("PUT /v1/accounts/{account_id}", "account_id", account, "kind", kind, "currency", currency);
    }

    Reply transfer(String id, String from, String to) {
        return call("POST /v1/transfers", transferFields(id, from, to));
    }

    static Object[] transferFields(String id, String from, String to) {
        return new Object[] {
            "from_account", from, "to_account", to, "amount", "1.00", "currency", "USD", "transaction_id", id
        };
    }

    Limits limits() {
        Limits usual = Limits.DEFAULT;
        return new Limits(1_000, 100, segmentBytes / 16, 2, usual.waitNanos(), state);
    }

    /** The running partition. */
    public Partition partition() {
        return partition;
    }

    VirtualTime time() {
        return time;
    }

    /** Submits what has become due. */
    void submitDue() {
        features.forEach(this::submitDue);
    }

    private <S> void submitDue(Feature<S> feature) {
        OptionalParts.due(feature, partition.committed(feature), Deadlines.at(time.epochNanos()))
                .forEach(command -> submit(feature, command, reply -> {}));
    }

    /** Decides the submitted commands, and runs until {@code condition} holds. */
    public void runUntil(BooleanSupplier condition) {
        time.execute(partition::tick);
        time.until(condition);
    }

    /** The features of its partition. */
    public List<Feature<?>> features() {
        return features;
    }

    /** The shared table that the partition has published to the edge. */
    public SharedTable shared() {
        return shared;
    }

    /** The events that the partition has reported since the boot. */
    List<String> notes() {
        return notes;
    }

    Optional<String> note(String beginning) {
        return notes.stream().filter(note -> note.startsWith(beginning)).findFirst();
    }

    boolean hasFailed() {
        return failed;
    }

    @Override
    public void restored(long sequence, long bytes, long nanos) {
        notes.add("restored " + sequence);
    }

    @Override
    public void snapshotMade(long sequence, long bytes, long nanos) {
        notes.add("made " + sequence + " of " + bytes);
    }

    @Override
    public void snapshotFailed(long sequence, Exception why) {
        notes.add("snapshot failed " + sequence + " " + why.getMessage());
    }

    @Override
    public void logEnded(long sequence, long bytes) {
        if (bytes > 0) {
            notes.add("log begins " + sequence);
        }
    }

    @Override
    public void logNotEnded(Exception why) {
        notes.add("log does not end " + why.getMessage());
    }

    @Override
    public void filesChecked(int damaged) {
        notes.add("damaged " + damaged);
    }

    @Override
    public void sealed(int rows, long sequence, long nanos) {
        notes.add("sealed " + rows + " up to " + sequence);
    }

    @Override
    public void sealingFailed(Exception why) {
        notes.add("sealing failed " + why.getMessage());
    }

    /** The peak memory of the tables since the boot. */
    long mostMemory() {
        return mostMemory;
    }

    @Override
    public void memory(long bytes, long lasting) {
        mostMemory = Math.max(mostMemory, bytes);
        memoryBytes = bytes;
    }

    /** The memory of the tables, as the partition has last reported it. */
    long memoryBytes() {
        return memoryBytes;
    }

    @Override
    public void headroom(Headroom now) {
        if (now.hasLogRoom() != headroom.hasLogRoom()) {
            notes.add("room " + now.hasLogRoom());
        }
        if (now.isMemoryShort() != headroom.isMemoryShort()) {
            notes.add("memory short " + now.isMemoryShort());
        }
        headroom = now;
    }

    @Override
    public void recovering(long index, long commitIndex) {}

    @Override
    public void recovered(long frames, long events) {
        notes.add("replayed " + events);
    }

    @Override
    public void ready() {
        ready = true;
    }

    @Override
    public void finalFileMade(String path) {
        notes.add("wrote " + path);
    }

    @Override
    public void finalFileFailed(Exception why) {
        notes.add("final file failed " + why.getMessage());
    }

    /** Keeps only the first feature's table, since these tests call no other feature. */
    @Override
    public void published(SharedTable table) {
        if (table.getClass().getName().startsWith(features.get(0).getClass().getPackageName())) {
            shared = table;
        }
    }

    /** Knows only the format that its own log shows. */
    Machine withoutOtherPartitions() {
        clusterFormat = Formats.FIRST;
        return this;
    }

    @Override
    public void formatInUse(int format) {
        clusterFormat = Math.max(clusterFormat, format);
    }

    @Override
    public int clusterFormat() {
        return clusterFormat;
    }

    @Override
    public void committed(int events, long nanos) {}

    @Override
    public void requestFailed(Throwable cause) {
        notes.add("request failed " + cause);
    }

    @Override
    public void failed(Throwable cause) {
        notes.add("failed " + cause);
        failed = true;
    }

    <S> void submit(Feature<S> feature, Command<S> command, Consumer<Reply> onReply) {
        partition.submit(feature, command, onReply);
        time.execute(partition::tick);
    }

    private <S> void begin(Feature<S> feature, String words, Map<String, Object> raw, Consumer<Reply> onReply) {
        Endpoint<S> endpoint = feature.endpoints().stream()
                .filter(found -> words.equals(found.method() + " " + found.path()))
                .findFirst()
                .orElseThrow();
        Read<Request> read = ReadRequest.read(0, shared, endpoint.fields(), raw);
        Request request = ((Read.Good<Request>) read).value();
        new Dispatch<>(feature, partition, (command, then) -> submit(feature, command, then))
                .serve(endpoint.verb(), request, onReply);
    }
}
