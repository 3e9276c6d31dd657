package io.windlass.edge.node.routing;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Lets packed commands read the rows they need from other partitions before they are submitted. If
 * that read fails, the deciding partition refuses the command.
 *
 * @param home the mailbox of the caller's loop, where everything but the reads runs
 */
record ReadBefore<S>(
        Feature<S> feature,
        PackedCommands<S> packed,
        List<PartitionVerticle> partitions,
        Mailbox<Runnable> home) {
    /**
     * Runs {@code then} on the caller's loop when everything is read; at once if there is nothing
     * to read.
     */
    void start(Runnable then) {
        Map<Integer, int[]> places = partitions.size() == 1 ? Map.of() : places();
        if (places.isEmpty()) {
            then.run();
            return;
        }
        int[] open = {places.size()};
        Runnable done =
                () ->
                        home.put(
                                () -> {
                                    open[0]--;
                                    if (open[0] == 0) {
                                        then.run();
                                    }
                                });
        places.forEach((partition, indexes) -> read(partitions.get(partition), indexes, done));
    }

    private void read(PartitionVerticle partition, int[] indexes, Runnable done) {
        boolean isSent =
                partition.read(
                        Freshness.NEWEST,
                        here -> {
                            try {
                                read(here, indexes);
                            } catch (RuntimeException | Error exception) {
                                InternalErrors.ROUTING.add(exception);
                            }
                            done.run();
                        });
        if (!isSent) {
            done.run();
        }
    }

    private void read(Optional<Partition> here, int[] indexes) {
        if (here.isPresent()) {
            S committed = here.get().committed(feature);
            for (int index : indexes) {
                packed.read(committed, index);
            }
        }
    }

    /** The indexes of the commands that need each partition. */
    private Map<Integer, int[]> places() {
        Map<Integer, int[]> places = new TreeMap<>();
        for (int partition = 0; partition < partitions.size(); partition++) {
            int number = partition;
            int[] indexes =
                    IntStream.range(0, packed.count())
                            .filter(index -> packed.reads(index, partitions.size()) == number)
                            .toArray();
            if (indexes.length > 0) {
                places.put(partition, indexes);
            }
        }
        return places;
    }
}
