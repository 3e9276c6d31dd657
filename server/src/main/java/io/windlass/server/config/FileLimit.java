package io.windlass.server.config;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * The files and sockets that this process may have open at once ({@code ulimit -n}), shared between
 * the node's own files and its clients.
 */
public final class FileLimit {
    /** A node has about 100 open when it starts. */
    private static final long OWN_MIN = 256;

    /**
     * One in this many descriptors is reserved for the node's own files, which grow with its data.
     */
    private static final int OWN_PART = 4;

    private static final int TARGETS_MIN = 10_000;

    private FileLimit() {}

    /** The limit of the process; {@code Long.MAX_VALUE} if the system does not report one. */
    public static long max() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    /** The connection limit that leaves the node enough descriptors: 1 to {@code wanted}. */
    static int connections(int wanted, long filesMax) {
        long own = Math.max(OWN_MIN, filesMax / OWN_PART);
        return (int) Math.max(1, Math.min(wanted, filesMax - own));
    }

    /** The number of targets that a node may scrape: their sockets take half of its own descriptors. */
    public static int scrapeTargets(long filesMax) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(TARGETS_MIN, filesMax / OWN_PART / 2));
    }
}
