package io.windlass.server.systems;

import io.windlass.edge.kafkawire.RecordUnpacker;
import io.windlass.features.queue.QueueFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.partitions.Replicas;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists the features of each partition in a data directory, for tools that read the logs. */
public final class ReplayedFeatures {
    private ReplayedFeatures() {}

    /** Returns the features by partition number; partitions of one group have equal lists. */
    public static SortedMap<Integer, List<Feature<?>>> of(ReadableDisk disk) throws IOException {
        QueueFeature queue = new QueueFeature(
                new RecordUnpacker(), false, GroupCounts.founded(disk, GroupKind.QUEUE), Optional.empty());
        List<Feature<?>> all = Features.all().stream()
                .<Feature<?>>map(one -> one instanceof QueueFeature ? queue : one)
                .toList();
        SortedMap<Integer, List<Feature<?>>> partitions = new TreeMap<>();
        for (int number : GroupCounts.partitions(disk)) {
            GroupKind kind = GroupKind.having(number);
            partitions.put(number, Replicas.features(all, kind.groupName()));
        }
        return partitions;
    }
}
