package io.windlass.kernel.raft;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.report.RaftLogStats;
import io.microraft.report.RaftNodeReport;
import io.windlass.kernel.raft.replica.Member;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Transfers leadership. MicroRaft polls for entries in flight only once per heartbeat, so it is
 * called only when everything has committed and the target has caught up.
 *
 * <p>Pre-votes are dropped during that election. Between its vote and the new leader's first
 * message a member knows no leader, and MicroRaft would start its own election at the next
 * timer tick. The higher term would undo the transfer, repeatedly for up to a second.
 *
 * <p>Used on the Raft loop.
 */
final class HandOver {
    private static final long STEP_NANOS = 1_000_000L;
    private static final int STEPS_MAX = 200;

    /** The maximum lag of a target, in entries; clients wait while it catches up. */
    private static final int NEAR = 100;

    /** Longer than an election takes with a latency of tens of milliseconds. */
    private static final long ELECTION_NANOS = 300_000_000L;

    private final RaftTasks tasks;
    private final Leadership leadership;
    private final Clocks clocks;
    private final LongPredicate isLost;
    private final Runnable onLeft;
    private int elections;

    /**
     * @param clocks knows the nodes with a wrong clock, which would not take the lead, and the better disks
     * @param isLost whether the leader timeout has passed since a time of MicroRaft's clock
     * @param onLeft called when the transfer ends or is abandoned, so that a member that still
     *     leads can resume
     */
    HandOver(RaftTasks tasks, Leadership leadership, Clocks clocks, LongPredicate isLost, Runnable onLeft) {
        this.tasks = tasks;
        this.leadership = leadership;
        this.clocks = clocks;
        this.isLost = isLost;
        this.onLeft = onLeft;
    }

    /** Starts a transfer if this member decides and another is nearly up to date. */
    void begin(RaftNode node, Predicate<String> to) {
        RaftTasks.watch(
                node.getReport().thenAccept(answer -> {
                    boolean isOneNear = next(answer.getResult(), to, NEAR).isPresent();
                    if (leadership.decides() && isOneNear) {
                        leadership.refused();
                        look(node, to, STEPS_MAX);
                    }
                }),
                problem -> {});
    }

    /** Starts a transfer in place of deciding if this member's clock is far off; returns whether it did. */
    boolean declines(RaftNode node) {
        boolean isFarOff = clocks.isFarOff();
        if (isFarOff) {
            look(node, other -> true, STEPS_MAX);
        }
        return isFarOff;
    }

    /** Whether to deliver {@code message}. Pre-votes are dropped during a transfer. */
    boolean admits(RaftMessage message) {
        boolean isForced = message instanceof VoteRequest vote && !vote.isSticky();
        if (isForced || message instanceof TriggerLeaderElectionRequest) {
            elections++;
            tasks.after(ELECTION_NANOS, () -> elections--);
        }
        return elections == 0 || !(message instanceof PreVoteRequest || message instanceof PreVoteResponse);
    }

    private void look(RaftNode node, Predicate<String> to, int steps) {
        if (steps == 0 || !leadership.leads()) {
            onLeft.run();
            return;
        }
        RaftTasks.watch(
                node.getReport().thenAccept(answer -> {
                    Optional<RaftEndpoint> next = settled(answer.getResult(), to);
                    if (next.isPresent()) {
                        transfer(node, next.get());
                    } else {
                        tasks.after(STEP_NANOS, () -> look(node, to, steps - 1));
                    }
                }),
                problem -> onLeft.run());
    }

    private void transfer(RaftNode node, RaftEndpoint next) {
        RaftTasks.watch(node.transferLeadership(next).thenAccept(done -> onLeft.run()), problem -> onLeft.run());
    }

    /** Finds the member that has every entry, once all entries have committed. */
    private Optional<RaftEndpoint> settled(RaftNodeReport report, Predicate<String> to) {
        RaftLogStats log = report.getLog();
        boolean isSettled = log.getCommitIndex() == log.getLastLogOrSnapshotIndex();
        return isSettled ? next(report, to, 0) : Optional.empty();
    }

    /** Finds a member that may lead and lacks at most {@code lacking} entries. */
    private Optional<RaftEndpoint> next(RaftNodeReport report, Predicate<String> to, int lacking) {
        RaftLogStats log = report.getLog();
        return log.getFollowerMatchIndices().entrySet().stream()
                .filter(one -> one.getValue() >= log.getLastLogOrSnapshotIndex() - lacking)
                .map(Map.Entry::getKey)
                .filter(report.getCommittedMembers().getVotingMembers()::contains)
                .filter(follower -> !clocks.isWrong(node(follower)))
                .filter(follower -> !isSilent(report, follower))
                .filter(follower -> to.test(node(follower)))
                .min(Comparator.<RaftEndpoint>comparingInt(one -> clocks.strainAbove(node(one)))
                        .thenComparing(HandOver::node));
    }

    /** Whether {@code follower} has stopped responding, even though it may be up to date. */
    private boolean isSilent(RaftNodeReport report, RaftEndpoint follower) {
        Long heard = report.getHeartbeatTimestamps().get(follower);
        return heard != null && isLost.test(heard);
    }

    private static String node(RaftEndpoint member) {
        return Member.node(member.getId().toString());
    }
}
