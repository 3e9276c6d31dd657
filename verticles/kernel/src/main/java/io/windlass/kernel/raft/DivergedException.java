package io.windlass.kernel.raft;

/**
 * This replica's rows differ from the majority's at the same position, because of nondeterminism or
 * a memory fault, or its log differs from the leader's. The replica can no longer be trusted.
 */
public final class DivergedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DivergedException() {
        this("its state has diverged from the majority of replicas at the same position");
    }

    DivergedException(String how) {
        super(how);
    }
}
