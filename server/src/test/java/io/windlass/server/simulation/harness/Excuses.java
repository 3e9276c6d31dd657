package io.windlass.server.simulation.harness;

import io.windlass.kernel.raft.transfer.FilesReplacedException;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.kernel.simulation.SimulatedDisk.Space;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The valid reasons for a partition to stop or refuse: an injected error, a full disk, or damage
 * that it names.
 */
public final class Excuses {
    private static final String INJECTED = "simulated input/output error";
    private static final String NO_SPACE = "no space";

    /** The time until the node notices a change of the free space. */
    private static final long NOTICE_NANOS = Scheduler.SECOND;

    private final Scheduler scheduler;
    private final SimulatedDisk disk;
    private final TreeSet<String> named = new TreeSet<>();
    private Space space = Space.ENOUGH;
    private long since = -NOTICE_NANOS;

    Excuses(Scheduler scheduler, SimulatedDisk disk) {
        this.scheduler = scheduler;
        this.disk = disk;
    }

    /** Sets the free space of the disk. */
    void space(Space left) {
        disk.space(left);
        space = left;
        since = scheduler.now();
    }

    /** True if the disk has no space, or had none a moment ago. */
    public boolean isFull() {
        return space != Space.ENOUGH || changedLately();
    }

    /** A partition of a process that began at {@code birth} has stopped. */
    void stopped(Throwable cause, long birth) {
        String what = String.valueOf(cause.getMessage());
        boolean excused = cause instanceof FilesReplacedException
                || what.startsWith(INJECTED)
                || (what.startsWith(NO_SPACE) && mayRunOut(birth))
                || (tellsDamage(cause) && isDamage(what));
        if (!excused) {
            throw new Violation("the partition has stopped without a fault: " + cause, cause);
        }
    }

    /** A snapshot or a file of old rows could not be written. */
    void notWritten(Exception cause) {
        String what = String.valueOf(cause.getMessage());
        boolean excused = what.startsWith(INJECTED)
                || (what.startsWith(NO_SPACE) && isFull())
                || (tellsDamage(cause) && isDamage(what));
        if (!excused) {
            throw new Violation("a file was not written without a fault: " + cause, cause);
        }
    }

    /** Restores the bytes that were reported as damaged from a backup. */
    void repairWhatWasNamed() {
        named.forEach(disk::repair);
        named.clear();
    }

    /**
     * A node must refuse writes before the disk is full. It may stop only if the disk fills up
     * suddenly, was full at the start, or has no space even for small files.
     */
    private boolean mayRunOut(long birth) {
        boolean suddenly = changedLately() || birth >= since;
        return isFull() && (suddenly || space == Space.EXHAUSTED);
    }

    private boolean changedLately() {
        return scheduler.now() - since <= NOTICE_NANOS;
    }

    private static boolean tellsDamage(Throwable cause) {
        return cause instanceof CorruptFileException;
    }

    private boolean isDamage(String what) {
        Optional<String> file =
                disk.damaged().stream().filter(path -> isNamed(path, what)).findFirst();
        file.ifPresent(named::add);
        return file.isPresent();
    }

    private static boolean isNamed(String path, String what) {
        return what.contains("in file " + path + " at offset ") || what.contains("the file " + path + " is missing");
    }
}
