package io.windlass.server.partitions;

import io.windlass.kernel.placement.ClusterView;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.Groups;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the groups that any node has reported. After a restore, or while a group is switched off, one disk alone
 * may have it, and the reports of that node end when it goes down. Any thread may read.
 */
final class SeenGroups {
    private static final Logger LOG = LoggerFactory.getLogger(SeenGroups.class);

    private final Groups groups;
    private final GroupCounts counts;
    private final Set<GroupKind> seen = ConcurrentHashMap.newKeySet();

    SeenGroups(Groups groups, GroupCounts counts) {
        this.groups = groups;
        this.counts = counts;
    }

    /** Reads the groups that earlier runs have seen. Waits for the disk. */
    void load() throws IOException {
        seen.addAll(counts.seen());
    }

    /** Adds the groups of a view, except money, which always exists. Waits for the disk once for each group. */
    void follow(ClusterView view) {
        for (int partition : view.partitions()) {
            GroupKind kind = GroupKind.having(partition);
            if (kind != GroupKind.MONEY && seen.add(kind)) {
                try {
                    counts.recordSeen(groups.of(kind));
                } catch (IOException e) {
                    LOG.warn("{} could not be written: {}", GroupCounts.FILE, e.toString());
                }
            }
        }
    }

    boolean has(GroupKind kind) {
        return seen.contains(kind);
    }

    /** The running nodes that have the files of each partition that exists and is switched off. */
    SortedMap<Integer, List<String>> holdersOfSwitchedOff(ClusterView view) {
        SortedMap<Integer, List<String>> holders = new TreeMap<>();
        for (GroupKind kind : seen) {
            List<Integer> reported = view.partitions().stream()
                    .filter(partition -> GroupKind.having(partition) == kind)
                    .toList();
            for (int partition : reported.isEmpty() ? groups.of(kind).numbers() : reported) {
                if (!groups.isOn(groups.of(kind)) || view.isSwitchedOff(partition)) {
                    holders.put(partition, view.holders(partition).toList());
                }
            }
        }
        return holders;
    }
}
