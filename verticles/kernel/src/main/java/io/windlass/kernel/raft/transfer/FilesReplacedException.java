package io.windlass.kernel.raft.transfer;

/** A replica has got files from other members, and stops in order to start again from them. */
public final class FilesReplacedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public FilesReplacedException(String reason) {
        super(reason);
    }
}
