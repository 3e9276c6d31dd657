package io.windlass.kernel.raft;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One member of a group, with the notifications of its partition. Each event contains its own
 * sequence.
 */
final class MemberRun implements Consensus.Listener {
    private static final long LOOP_NANOS = 1_000;

    private final VirtualTime time;
    private final RaftConsensus consensus;
    private final String name;
    private final List<String> told = new ArrayList<>();
    private final List<Long> history = new ArrayList<>();
    private Optional<ReplicaLink.Receiver> receiver = Optional.empty();
    private Optional<String> leader = Optional.empty();
    private boolean alive = true;
    private boolean decides;
    private long committed;
    private long decided;
    private int term;
    private long clockAhead;
    private boolean failed;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private long room = Long.MAX_VALUE;
    private long partitionNanos = LOOP_NANOS;

    MemberRun(VirtualTime time, Disk disk, Entropy entropy, ReplicaLink link, RaftSettings settings) {
        this.time = time;
        this.name = settings.node();
        Loop loop = time.loop(() -> alive, () -> LOOP_NANOS);
        Loop partitionLoop = time.loop(() -> alive, () -> partitionNanos);
        PartitionPorts world = new PartitionPorts(disk, new NodeClock(), entropy, partitionLoop, loop, loop, link);
        this.consensus = new RaftConsensus(world, settings);
    }

    void start() {
        consensus.start(StartPoint.BEGINNING, this);
    }

    void end() {
        alive = false;
    }

    void hears(ReplicaLink.Receiver by) {
        receiver = Optional.of(by);
    }

    void received(String from, byte[] message) {
        if (alive) {
            receiver.ifPresent(hearing -> hearing.received(from, message));
        }
    }

    /** Proposes the next event; returns its sequence. */
    long propose() {
        return propose(Long.toString(decided + 1).getBytes(StandardCharsets.US_ASCII));
    }

    /** Proposes the next event with these bytes; returns its sequence. */
    long propose(byte[] bytes) {
        decided++;
        consensus.propose(term, new Consensus.Proposal(decided, time.monotonicNanos(), 1, bytes));
        return decided;
    }

    /** Sets by how much the wall clock of the node is ahead, in nanoseconds. */
    void setClockAhead(long nanos) {
        clockAhead = nanos;
    }

    /** Delays the notifications of the partition, in nanoseconds. */
    void setPartitionDelay(long nanos) {
        partitionNanos = nanos;
    }

    /** Whether the partition has no room for more than it was told. */
    void setFull(boolean isFull) {
        setRoom(isFull ? 0 : Long.MAX_VALUE);
    }

    /** Sets the number of events with which the partition is full. */
    void setRoom(long events) {
        room = events;
        while (committed < room && !waiting.isEmpty()) {
            waiting.remove().run();
        }
    }

    @Override
    public void whenRoom(Runnable action) {
        waiting.add(action);
        setRoom(room);
    }

    boolean hasFailed() {
        return failed;
    }

    RaftConsensus consensus() {
        return consensus;
    }

    boolean decides() {
        return decides;
    }

    int term() {
        return term;
    }

    long committed() {
        return committed;
    }

    /** The times of its committed events, each of which has its own. */
    List<Long> history() {
        return history;
    }

    String name() {
        return name;
    }

    /** The node that decides, as this member's partition was told. */
    Optional<String> leader() {
        return leader;
    }

    /** The notices of the partition beside commits, in order. */
    List<String> told() {
        return told;
    }

    @Override
    public void committed(int inTerm, Consensus.Proposal events, FrameLocation place) {
        Invariant.hold(events.firstSequence() == committed + 1, "a gap in " + this);
        committed = events.firstSequence();
        history.add(events.timeNanos());
    }

    @Override
    public void settled(int inTerm) {
        told.add("settled");
    }

    @Override
    public void recovering(long index, long commitIndex) {}

    @Override
    public void recovered() {
        decided = committed;
    }

    @Override
    public void leading(int newTerm) {
        told.add("leading");
        decides = true;
        leader = Optional.of(name);
        decided = committed;
        term = newTerm;
    }

    @Override
    public void following(Optional<String> now) {
        told.add("following " + now.orElse("nobody"));
        decides = false;
        leader = now;
    }

    @Override
    public void room(boolean enough) {}

    @Override
    public void failed(Throwable cause) {
        told.add("failed " + cause);
        failed = true;
        decides = false;
    }

    /** The time of the test, plus the offset of the node's wall clock. */
    private final class NodeClock implements Clock {
        @Override
        public long epochNanos() {
            return time.epochNanos() + clockAhead;
        }

        @Override
        public long monotonicNanos() {
            return time.monotonicNanos();
        }
    }

    @Override
    public String toString() {
        return name + " committed " + committed + " " + told;
    }
}
