package io.windlass.server.config;

import io.windlass.kernel.lineage.Lineage;
import io.windlass.server.settings.Setting;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The kinds of partition group, by the needs of their features. Add new kinds here, and never reuse
 * partition numbers.
 */
public enum GroupKind {
    /** Data that is kept forever. Every node has this group from its first start. */
    MONEY(1, Optional.of(Setting.GROUPS_MONEY_PARTITIONS)),

    /** Frequently changing data that has little value after a month. */
    LIVE(1_001, Optional.of(Setting.GROUPS_LIVE_PARTITIONS)),

    /** Queued messages; each topic sets its retention. */
    QUEUE(2_001, Optional.of(Setting.GROUPS_QUEUE_PARTITIONS)),

    /** Metrics. */
    METRICS(3_001, Optional.empty());

    /**
     * The highest number of partitions in a group; numbers of the next group begin after this
     * range.
     */
    static final int PARTITIONS_MAX = Lineage.PARTITIONS_MAX;

    private final int first;
    private final Optional<Setting> partitions;

    /**
     * @param first the number of its lowest partition
     * @param partitions says how many it has; one without it
     */
    GroupKind(int first, Optional<Setting> partitions) {
        this.first = first;
        this.partitions = partitions;
    }

    /** The group with the name that features use, if this version knows it. */
    static Optional<GroupKind> named(String name) {
        return Arrays.stream(values())
                .filter(kind -> kind.groupName().equals(name))
                .findFirst();
    }

    /** The group that the partition with a number belongs to. */
    public static GroupKind having(int partition) {
        int root = Lineage.root(partition);
        return Arrays.stream(values())
                .filter(kind -> kind.first <= root && root < kind.first + PARTITIONS_MAX)
                .findFirst()
                .orElseThrow();
    }

    /** The name used by features, settings and files. */
    public String groupName() {
        return name().toLowerCase(Locale.ROOT);
    }

    int first() {
        return first;
    }

    /** The setting with its number of partitions, if it may have several. */
    public Optional<Setting> partitions() {
        return partitions;
    }

    Setting writes() {
        return switch (this) {
            case MONEY -> Setting.GROUPS_MONEY_WRITES;
            case LIVE -> Setting.GROUPS_LIVE_WRITES;
            case QUEUE -> Setting.GROUPS_QUEUE_WRITES;
            case METRICS -> Setting.GROUPS_METRICS_WRITES;
        };
    }
}
