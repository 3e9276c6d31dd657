package io.windlass.kernel.raft;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A replica on one task queue, with the notifications of its partition. Timers never fire. */
final class ReplicaRun implements Consensus.Listener {
    private static final int LEADS_FOR_EVER = 1;

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<Long> committed = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final RaftConsensus consensus;
    private int leadings;
    private int term;

    ReplicaRun(Disk disk, RaftSettings settings) {
        Loop loop = new Queue();
        consensus = new RaftConsensus(
                new PartitionPorts(disk, new Stopped(), () -> 42, loop, loop, loop, ReplicaLink.NONE), settings);
    }

    void start() {
        consensus.start(StartPoint.BEGINNING, this);
        settle();
    }

    /** Proposes one event whose sequence this is. */
    void propose(long sequence) {
        byte[] bytes = {(byte) sequence};
        consensus.propose(term, new Consensus.Proposal(sequence, sequence, 1, bytes));
    }

    /** The answers to whether everything is here that has committed: exactly one is right. */
    List<Boolean> confirm() {
        List<Boolean> answers = new ArrayList<>();
        consensus.confirm(answers::add);
        settle();
        return answers;
    }

    /** Runs everything that waits. */
    void settle() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    boolean leads() {
        return leadings == LEADS_FOR_EVER;
    }

    List<Long> committed() {
        return committed;
    }

    List<Throwable> failures() {
        return failures;
    }

    @Override
    public void committed(int inTerm, Consensus.Proposal events, FrameLocation place) {
        Invariant.hold(failures.isEmpty(), "a commit after the failure");
        Invariant.hold(events.bytes()[0] == (byte) events.firstSequence(), "other bytes");
        committed.add(events.firstSequence());
    }

    @Override
    public void recovering(long index, long commitIndex) {}

    @Override
    public void recovered() {
        Invariant.hold(leadings == 0, "recovered after leading");
    }

    @Override
    public void leading(int newTerm) {
        leadings++;
        term = newTerm;
    }

    @Override
    public void settled(int inTerm) {}

    @Override
    public void following(Optional<String> leader) {
        leadings--;
    }

    @Override
    public void room(boolean enough) {}

    @Override
    public void refused() {
        throw new Invariant("refused");
    }

    @Override
    public void failed(Throwable cause) {
        failures.add(cause);
    }

    private final class Queue implements Loop {
        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public void schedule(Runnable task, long delayNanos) {}
    }

    private static final class Stopped implements Clock {
        @Override
        public long epochNanos() {
            return 0;
        }

        @Override
        public long monotonicNanos() {
            return 0;
        }
    }
}
