package io.windlass.kernel.raft;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.replica.DiskStep;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Some members of one group on virtual time, with a network between them that can be cut. */
final class GroupRun {
    private final VirtualTime time = new VirtualTime();
    private final Random random = new Random(1);
    private final int snapshotInterval;
    private final List<String> names;
    private final Map<String, SimulatedDisk> disks = new TreeMap<>();
    private final Map<String, MemberRun> members = new TreeMap<>();
    private final Set<String> cut = new HashSet<>();
    private Set<String> lagging = Set.of();
    private long latencyNanos = 100_000;
    private double jitter;
    private final Map<String, Long> delays = new TreeMap<>();
    private final Map<String, Consumer<byte[]>> taps = new TreeMap<>();
    private int timeoutMillis = ReplicaLink.TIMEOUT_MILLIS;
    private Optional<ReplicaPlacement.Wanted> wanted = Optional.empty();

    GroupRun(int snapshotInterval, String... names) {
        this.snapshotInterval = snapshotInterval;
        this.names = List.of(names);
        for (String name : names) {
            wipe(name);
        }
    }

    VirtualTime time() {
        return time;
    }

    /** Gives each further message a random latency of up to {@code millis}. */
    void slow(int millis) {
        latencyNanos = millis * VirtualTime.MILLI;
        jitter = 1;
    }

    MemberRun member(String name) {
        return members.get(name);
    }

    /** Tells all members which nodes should have a replica. */
    void place(boolean isFounding, String... nodes) {
        wanted = Optional.of(new ReplicaPlacement.Wanted(List.of(nodes), names, isFounding, Long.MAX_VALUE));
    }

    /** Starts a node on its disk. */
    MemberRun start(String name) {
        disks.get(name).restart();
        RaftSettings settings = new RaftSettings(name, names, log(), snapshotInterval, new Reports());
        MemberRun run = new MemberRun(time, disks.get(name), random::nextLong, new Wire(name), settings);
        members.put(name, run);
        run.start();
        return run;
    }

    static LogSettings log() {
        return new LogSettings("p/1", 1, 16_384, 1_024, 2_048);
    }

    void startAll() {
        names.forEach(this::start);
    }

    /** Ends a process; a power failure also loses the unsynced writes. */
    void kill(String name, boolean power) {
        members.remove(name).end();
        if (power) {
            disks.get(name).crash();
        } else {
            disks.get(name).kill();
        }
    }

    /** Gives a node an empty disk. */
    void wipe(String name) {
        disks.put(name, new SimulatedDisk(random::nextLong));
    }

    /** The id of the member that stands on a node. */
    String id(String name) throws IOException {
        return ReplicaRecord.load(disks.get(name), "p/1").orElseThrow().member();
    }

    /** Whether a node has saved the founders of its group. */
    boolean isFounded(String name) {
        try {
            return ReplicaRecord.load(disks.get(name), "p/1")
                    .filter(saved -> !saved.founders().all().isEmpty())
                    .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets the latency of every message, in milliseconds. */
    void setLatency(long millis) {
        latencyNanos = millis * VirtualTime.MILLI;
    }

    /** Shows {@code tap} each further message to a node. */
    void tap(String name, Consumer<byte[]> tap) {
        taps.put(name, tap);
    }

    /** Adds to the latency of the messages to one node. */
    void delayTo(String name, long millis) {
        delays.put(name, millis * VirtualTime.MILLI);
    }

    /** Nothing comes from or to a node any more. */
    void cut(String name) {
        cut.add(name);
    }

    /** Sets the leader timeout of members that start later. */
    void setTimeout(int millis) {
        timeoutMillis = millis;
    }

    void heal() {
        cut.clear();
    }

    /** The member that decides, once there is one. */
    MemberRun leader() {
        boolean found = time.until(() -> deciding().isPresent(), 5_000);
        if (!found) {
            throw new AssertionError("nobody leads: " + members);
        }
        return deciding().orElseThrow();
    }

    /** The first node that runs and does not decide. */
    String follower() {
        return followers().get(0);
    }

    /** The nodes that run and do not decide. */
    List<String> followers() {
        String leader = leader().name();
        return members.keySet().stream().filter(name -> !name.equals(leader)).toList();
    }

    /** The nodes whose members have stopped for good. */
    List<String> failed() {
        return members.values().stream()
                .filter(MemberRun::hasFailed)
                .map(MemberRun::name)
                .toList();
    }

    private Optional<MemberRun> deciding() {
        List<MemberRun> leaders = new ArrayList<>();
        members.forEach((name, member) -> {
            if (member.decides() && !cut.contains(name)) {
                leaders.add(member);
            }
        });
        return leaders.stream().max((a, b) -> Integer.compare(a.term(), b.term()));
    }

    /** One event more, which has committed when this returns. */
    void commit() {
        long sequence = leader().propose();
        if (!time.until(() -> leader().committed() >= sequence, 5_000)) {
            throw new AssertionError(sequence + " does not commit: " + members);
        }
    }

    /** Waits until all that run have the same events, and none has failed. */
    void converge() {
        if (!failed().isEmpty()) {
            throw new AssertionError("some have failed: " + members);
        }
        long most =
                members.values().stream().mapToLong(MemberRun::committed).max().orElseThrow();
        boolean alike = time.until(() -> members.values().stream().allMatch(m -> m.committed() >= most), 10_000);
        if (!alike) {
            throw new AssertionError("they stay apart: " + members);
        }
    }

    /** The nodes that are out of sync in the newest report of a leader. */
    Set<String> lagging() {
        return lagging;
    }

    private final class Reports implements ReplicaPlacement {
        @Override
        public Optional<Wanted> wanted() {
            return wanted;
        }

        @Override
        public void leads(Optional<Lead> lead) {
            lead.ifPresent(known -> lagging = known.lagging());
        }
    }

    /** The link of one node. */
    private final class Wire implements ReplicaLink {
        private final String from;

        Wire(String from) {
            this.from = from;
        }

        @Override
        public int timeoutMillis() {
            return timeoutMillis;
        }

        @Override
        public void open(Receiver receiver) {
            members.get(from).hears(receiver);
        }

        @Override
        public void send(String node, List<byte[]> message) {
            byte[] bytes = joined(message);
            taps.getOrDefault(node, any -> {}).accept(bytes);
            MemberRun target = members.get(node);
            time.after(
                    delays.getOrDefault(node, 0L) + (long) (latencyNanos * (1 - jitter * random.nextDouble())), () -> {
                        if (isReachable(node) && members.get(node) == target) {
                            target.received(from, bytes);
                        }
                    });
        }

        @Override
        public boolean isReachable(String node) {
            return members.containsKey(node) && !cut.contains(node) && !cut.contains(from);
        }

        @Override
        public void close() {}
    }

    private static byte[] joined(List<byte[]> parts) {
        byte[] all = new byte[parts.stream().mapToInt(part -> part.length).sum()];
        int at = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, all, at, part.length);
            at += part.length;
        }
        return all;
    }

    SimulatedDisk disk(String name) {
        return disks.get(name);
    }

    /** Takes a snapshot of a node's disk. The result puts the disk back to it, while the node is down. */
    DiskStep snapshot(String name) {
        Map<String, byte[]> files = new TreeMap<>();
        disk(name)
                .paths()
                .forEach(path -> files.put(path, disk(name).content(path).bytes()));
        return () -> {
            wipe(name);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                disk(name).replace(file.getKey(), file.getValue());
            }
        };
    }
}
