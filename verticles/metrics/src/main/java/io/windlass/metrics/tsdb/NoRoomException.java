package io.windlass.metrics.tsdb;

/** A refusal of samples that their sender may send again later. */
public final class NoRoomException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isOfDisk;

    private NoRoomException(String message, boolean isOfDisk) {
        super(message, null, false, false);
        this.isOfDisk = isOfDisk;
    }

    public static NoRoomException disk(String message) {
        return new NoRoomException(message, true);
    }

    static NoRoomException memory(String shortage) {
        return new NoRoomException("too many samples arrive at once: send them again; " + shortage, false);
    }

    /** Whether the disk lacks room, and not the memory. */
    public boolean isOfDisk() {
        return isOfDisk;
    }
}
