package io.windlass.kernel.raft;

import io.windlass.kernel.ports.Clock;

/**
 * Detects a silent leader when MicroRaft does not. MicroRaft 0.7 fails to end its pre-vote when a
 * leader of the same term appears, and then never starts another in that term. Every follower
 * started under a live leader is in this state, so a group whose followers were restarted would not
 * survive the loss of its leader.
 *
 * <p>Used on the Raft loop.
 */
final class SilentLeader {

    private final Clock clock;
    private final RaftTasks tasks;
    private final Leadership leadership;
    private final long patienceNanos;
    private final Runnable onSilence;
    private int searchedTerm;
    private long heardAt;
    private int heardTerm;

    /**
     * @param leadership knows the term of the library
     * @param patienceNanos the leader timeout
     * @param onSilence restarts MicroRaft, which begins with a pre-vote
     */
    SilentLeader(Clock clock, RaftTasks tasks, Leadership leadership, long patienceNanos, Runnable onSilence) {
        this.clock = clock;
        this.tasks = tasks;
        this.leadership = leadership;
        this.patienceNanos = patienceNanos;
        this.onSilence = onSilence;
    }

    /** Records that MicroRaft started a pre-vote in {@code term}. */
    void searched(int term) {
        searchedTerm = term;
    }

    /**
     * Records a message from the leader of {@code term}, ignoring late ones from deposed leaders.
     */
    void heard(int term) {
        if (term >= heardTerm) {
            heardAt = clock.monotonicNanos();
            heardTerm = term;
        }
    }

    /** Starts the periodic check. Call it only once. */
    void watch() {
        boolean unwatched = heardTerm > 0 && heardTerm == searchedTerm && heardTerm == leadership.term();
        if (unwatched && clock.monotonicNanos() - heardAt > patienceNanos) {
            heardTerm = 0;
            onSilence.run();
        }
        tasks.atNextTick(this::watch);
    }
}
