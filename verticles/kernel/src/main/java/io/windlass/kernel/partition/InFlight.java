package io.windlass.kernel.partition;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.PartitionPorts;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The frames that have been decided and have not committed, with the answers that wait for them.
 *
 * <p>Frames that were in flight when the partition lost its leadership move to {@code left}.
 * Nothing is decided on top of them, but each may still commit until the next leader's first entry
 * commits.
 */
final class InFlight {
    private final ArrayDeque<DecidedFrame> frames = new ArrayDeque<>();
    private final ArrayDeque<DecidedFrame> left = new ArrayDeque<>();
    private final Clock clock;
    private final PartitionObserver observer;
    private final Unconfirmed unconfirmed;
    private final Consensus consensus;
    private final Loop loop;
    private final Runnable tick;
    private Gathering gathering = Gathering.NONE;

    private enum Gathering {
        NONE,
        WAITING,
        DONE
    }

    /**
     * @param tick called when there may be room for another frame
     */
    InFlight(Consensus consensus, PartitionPorts world, PartitionObserver observer, Runnable tick) {
        this.clock = world.clock();
        this.observer = observer;
        this.unconfirmed = new Unconfirmed(consensus, world.partitionLoop(), this::confirmed);
        this.loop = world.partitionLoop();
        this.tick = tick;
        this.consensus = consensus;
    }

    /** Whether no frame of the current leadership is in flight. */
    boolean isEmpty() {
        return frames.isEmpty();
    }

    /** Whether no answer is waiting for a commit or a confirmation. */
    boolean isSettled() {
        return unconfirmed.size() == 0
                && Stream.concat(frames.stream(), left.stream())
                        .allMatch(frame -> frame.promises().isEmpty());
    }

    /**
     * Whether another frame may be decided now, with {@code waiting} commands queued.
     *
     * @param expectsSteps whether other partitions are sending steps. They commit in the same round as this one, so a
     *     small frame waits for one turn of the loop, and their steps share it with new commands.
     */
    boolean hasRoom(Limits limits, int waiting, boolean expectsSteps) {
        if (unconfirmed.size() >= limits.inboxCommands() || !limits.mayDecide(frames.size(), waiting)) {
            consensus.commandsWait();
            return false;
        }
        if (!expectsSteps || limits.isLarge(waiting) || gathering == Gathering.DONE) {
            return true;
        }
        if (gathering == Gathering.NONE) {
            gathering = Gathering.WAITING;
            loop.afterInput(this::gathered);
        }
        return false;
    }

    private void gathered() {
        gathering = Gathering.DONE;
        tick.run();
        gathering = Gathering.NONE;
    }

    void add(DecidedFrame frame) {
        frames.add(frame);
    }

    /** True if these events are the ones that are expected to commit next. */
    private boolean isNext(int term, Proposal events) {
        return !frames.isEmpty() && frames.element().is(term, events);
    }

    /** Removes and returns the frame of the committed {@code events}, if it was decided here. */
    Optional<DecidedFrame> remove(int term, Proposal events) {
        ArrayDeque<DecidedFrame> from = left.isEmpty() ? frames : left;
        return from.isEmpty() || !from.element().is(term, events) ? Optional.empty() : Optional.of(from.remove());
    }

    /**
     * Queues answers that have no frame of their own. They are sent once all earlier decisions have
     * committed and, if they depend on rows, leadership is confirmed.
     */
    void promise(List<Promise> promises) {
        long behind = frames.isEmpty() ? 0 : frames.getLast().events().firstSequence();
        Map<Boolean, List<Promise>> byNeed = promises.stream().collect(Collectors.partitioningBy(Promise::needsLeader));
        keepBehind(behind, byNeed.get(false));
        if (!byNeed.get(true).isEmpty()) {
            long now = clock.monotonicNanos();
            unconfirmed.add(new Unconfirmed.Group(byNeed.get(true), behind, now));
        }
    }

    private void confirmed(Unconfirmed.Group group) {
        keepBehind(group.behind(), group.promises());
        tick.run();
    }

    /** Sends the answers as soon as the frame with this first sequence has committed. */
    private void keepBehind(long firstSequence, List<Promise> promises) {
        frames.stream()
                .filter(frame -> frame.events().firstSequence() == firstSequence)
                .findFirst()
                .ifPresentOrElse(
                        frame -> frame.promises().addAll(promises),
                        () -> promises.forEach(promise -> promise.keep(observer)));
    }

    /**
     * Times out the answers that have waited since before {@code before}. Their frames may still
     * commit.
     */
    void expire(long before) {
        frames.forEach(frame -> expire(frame, before));
        left.forEach(frame -> expire(frame, before));
        unconfirmed.expire(before);
    }

    /**
     * Handles a loss of leadership: refuses unconfirmed answers, while those of frames keep
     * waiting.
     */
    void leave() {
        unconfirmed.refuse();
        left.addAll(frames);
        frames.clear();
    }

    /** Refuses the remaining commands: they will never commit, and nothing of them was executed. */
    void refuseLeft() {
        while (!left.isEmpty()) {
            left.remove().promises().forEach(Promise::refuse);
        }
    }

    /** Discards all frames and answers their commands with "outcome unknown". */
    void drop() {
        leave();
        while (!left.isEmpty()) {
            left.remove().promises().forEach(Promise::leaveOpen);
        }
    }

    private static void expire(DecidedFrame frame, long before) {
        if (frame.decidedAt() - before < 0) {
            frame.promises().forEach(Promise::leaveOpen);
            frame.promises().clear();
        }
    }

    /** Whether a committed frame was decided here. A foreign one can only commit while none is in flight. */
    boolean isOwn(int term, Consensus.Proposal events) {
        boolean isOwn = isNext(term, events);
        Invariant.hold(isOwn || isEmpty(), "a foreign frame committed below decided ones");
        return isOwn;
    }
}
