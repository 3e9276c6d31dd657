package io.windlass.server.config;

import io.windlass.kernel.log.WriteMode;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The groups that a node has or may create later.
 *
 * @param all the groups, ordered by number, money first; each in its present generation
 * @param retention how long their old events are kept
 * @param systems a group without one that is on is neither created nor opened
 * @param writes how the logs of each are written
 */
public record Groups(
        List<PartitionGroup> all, LogRetention retention, Systems systems, Map<GroupKind, WriteMode> writes) {
    private static final Logger LOG = LoggerFactory.getLogger(Groups.class);

    /** Uses the stored partition counts, and the settings for groups that do not exist yet. */
    static Groups of(Settings settings, GroupCounts counts, Systems systems) throws IOException {
        List<PartitionGroup> all = new ArrayList<>();
        Map<GroupKind, WriteMode> writes = new EnumMap<>(GroupKind.class);

        for (GroupKind kind : GroupKind.values()) {
            all.add(group(kind, settings, counts));
            writes.put(kind, writeMode(settings, kind.writes()));
        }
        return new Groups(new CopyOnWriteArrayList<>(all), LogRetention.of(settings, counts), systems, writes);
    }

    private static WriteMode writeMode(Settings settings, Setting setting) {
        String text = settings.text(setting);
        return switch (text) {
            case "direct" -> WriteMode.DIRECT;
            case "buffered" -> WriteMode.BUFFERED;
            case "mapped" -> WriteMode.MAPPED;
            default -> throw new SettingsException(setting.key() + " is direct, buffered or mapped, not " + text);
        };
    }

    private static PartitionGroup group(GroupKind kind, Settings settings, GroupCounts counts) throws IOException {
        if (kind.partitions().isEmpty()) {
            return counts.group(kind, 1);
        }
        Setting setting = kind.partitions().get();
        int wanted = settings.number(setting, 1, GroupKind.PARTITIONS_MAX);
        PartitionGroup group = counts.group(kind, wanted);
        if (group.in(0).partitions() != wanted) {
            LOG.warn(
                    "{}={} is ignored: the group began with {} partitions, and only a split changes their number."
                            + " Set {}={}",
                    setting.key(),
                    wanted,
                    group.in(0).partitions(),
                    setting.key(),
                    group.in(0).partitions());
        }
        return group;
    }

    /** Puts a later generation of a group in its place. */
    public void replace(PartitionGroup later) {
        all.set(all.indexOf(of(later.kind())), later);
    }

    /** The time between two scrubs of a file. */
    public long scrubNanos() {
        return retention.scrubNanos();
    }

    /** The group of money, which every node has. */
    PartitionGroup money() {
        return of(GroupKind.MONEY);
    }

    /** The groups that are founded when they are first needed. */
    public List<PartitionGroup> others() {
        return all.stream()
                .filter(group -> group.kind() != GroupKind.MONEY)
                .filter(this::isOn)
                .toList();
    }

    /** The partitions of the groups that are neither created nor opened. */
    List<Integer> switchedOff() {
        return all.stream()
                .filter(group -> !isOn(group))
                .flatMap(group -> group.numbers().stream())
                .toList();
    }

    /** Whether this node opens a group. */
    public boolean isOn(PartitionGroup group) {
        return group.kind() == GroupKind.MONEY || systems.uses(group.kind());
    }

    public PartitionGroup of(GroupKind kind) {
        return all.stream().filter(group -> group.kind() == kind).findFirst().orElseThrow();
    }

    /** The group with the name that features use. */
    public Optional<PartitionGroup> named(String name) {
        return GroupKind.named(name).map(this::of).filter(this::isOn);
    }

    /** The group that has the partition with a number. */
    public Optional<PartitionGroup> having(int partition) {
        return all.stream()
                .filter(group -> group.numbers().contains(partition))
                .filter(this::isOn)
                .findFirst();
    }

    /** The first partition counts, which must match on all nodes so that ids are routed alike. */
    public String counts() {
        return all.stream()
                .filter(group -> group.kind().partitions().isPresent())
                // Older versions do not name the queue, and must still be able to join.
                .filter(group -> group.kind() != GroupKind.QUEUE || group.in(0).partitions() > 1)
                .map(group -> Integer.toString(group.in(0).partitions()))
                .collect(Collectors.joining(" and "));
    }
}
