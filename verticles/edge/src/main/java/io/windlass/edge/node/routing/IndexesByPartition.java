package io.windlass.edge.node.routing;

import io.windlass.edge.node.hosting.Mailbox;
import java.util.Arrays;

/** The indexes of a batch's requests, grouped by the partition that serves them. */
final class IndexesByPartition {
    private static final int[] NONE = {};

    private final int[][] indexes;
    private final int[] counts;
    private final int firstCapacity;
    private int used;

    /** Prepares for {@code size} requests over {@code partitions} partitions. */
    IndexesByPartition(int partitions, int size) {
        this.indexes = new int[partitions][];
        this.counts = new int[partitions];
        this.firstCapacity = Math.max(1, Math.min(size, 2 * size / partitions));
        Arrays.fill(indexes, NONE);
    }

    void add(int partition, int index) {
        int count = counts[partition]++;
        if (count == indexes[partition].length) {
            used += count == 0 ? 1 : 0;
            indexes[partition] = Arrays.copyOf(indexes[partition], Math.max(firstCapacity, 2 * count));
        }
        indexes[partition][count] = index;
    }

    /**
     * Sends the share of each partition that has requests.
     *
     * @param home the mailbox of the caller's loop
     * @param onDone runs there when every share has ended
     */
    void send(Mailbox<Runnable> home, Sender sender, Runnable onDone) {
        // The extra count prevents completion before all shares are sent.
        int[] open = {used + 1};
        Runnable ended = () -> {
            if (--open[0] == 0) {
                onDone.run();
            }
        };
        for (int partition = 0; partition < counts.length; partition++) {
            if (counts[partition] > 0) {
                sender.send(partition, Arrays.copyOf(indexes[partition], counts[partition]), ended);
            }
        }
        home.put(ended);
    }

    /** Sends the requests of one partition. */
    interface Sender {
        /** Must run {@code onEnded} once, on the caller's loop. */
        void send(int partition, int[] indexes, Runnable onEnded);
    }
}
