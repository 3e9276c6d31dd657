package io.windlass.kernel.raft;

import io.microraft.RaftNode;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.IndeterminateStateException;
import io.microraft.exception.NotLeaderException;
import io.windlass.kernel.raft.messages.FrameOperation;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Appends the frames of a leader, and resumes after the library has refused one. Used on the Raft loop. */
record Proposer(Supplier<RaftNode> node, Leadership leadership, RaftTasks tasks, Consumer<Throwable> onError) {
    private static final long RESUME_NANOS = 10_000_000L;

    void append(FrameOperation frame) {
        RaftTasks.watch(node.get().replicate(frame), this::refuseIf);
    }

    /** After a refusal, appends a new first entry so that the leader can resume deciding. */
    void resume() {
        if (leadership.leads() && !leadership.decides()) {
            append(leadership.begin());
        }
    }

    private void refuseIf(Throwable problem) {
        if (problem instanceof NotLeaderException || problem instanceof CannotReplicateException) {
            leadership.refused();
            tasks.after(RESUME_NANOS, this::resume);
        } else if (!(problem instanceof IndeterminateStateException)) {
            onError.accept(problem);
        }
    }
}
