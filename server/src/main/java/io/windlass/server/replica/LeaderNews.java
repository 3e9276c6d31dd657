package io.windlass.server.replica;

import java.util.Optional;

/**
 * Logs the leaders of a partition on other nodes: a line for each change, and one when there has
 * been no leader for some seconds. Re-election of the same node is not logged. Any thread.
 */
final class LeaderNews {
    /** An election takes about a second. */
    private static final int LOOKS_MAX = 5;

    private static final String NOBODY = "";

    private final int partition;
    private String told = NOBODY;
    private int looksInVain;

    LeaderNews(int partition) {
        this.partition = partition;
    }

    /** Records that {@code node} leads; returns a log line if that is a change. */
    synchronized Optional<String> leads(String node) {
        looksInVain = 0;
        if (node.equals(told)) {
            return Optional.empty();
        }
        told = node;
        return Optional.of("partition " + partition + " is led by node " + node);
    }

    /**
     * Call once a second; returns a log line when the partition has been leaderless for too long.
     */
    synchronized Optional<String> look(boolean isLed) {
        looksInVain = isLed ? 0 : looksInVain + 1;
        if (looksInVain != LOOKS_MAX) {
            return Optional.empty();
        }
        told = NOBODY;
        return Optional.of(
                "partition " + partition + " has no leader: its writes wait until a quorum of nodes is connected");
    }
}
