package io.windlass.server.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The parts of the memory budget. Each has a reserve, and draws on one pool beyond it. */
public enum MemoryPart {
    /** The tables of wallet, payments, hotels, keys and webhooks. */
    MONEY(8, 100, Optional.of(GroupKind.MONEY)),
    /** The tables of leaderboards, friends and places. */
    LIVE(1, 100, Optional.of(GroupKind.LIVE)),
    /** The tables of topics and consumer groups. */
    QUEUE(1, 100, Optional.of(GroupKind.QUEUE)),
    /** The tables of alert rules, alerts and scrape jobs. */
    ALERTS(1, 100, Optional.of(GroupKind.METRICS)),
    /** The labels and newest samples of time series. */
    SERIES(1, 100, Optional.of(GroupKind.METRICS)),
    /** The samples that running queries hold. */
    QUERIES(2, 20, Optional.of(GroupKind.METRICS)),
    /** Record batches while they are decompressed, and their messages until they are answered. */
    BATCHES(1, 2, Optional.of(GroupKind.QUEUE)),
    /** Commands that wait for a partition. */
    COMMANDS(3, 4, Optional.empty()),
    /** Request bodies and frames that arrive in several pieces. */
    REQUESTS(5, 5, Optional.empty()),
    /** Replies that clients have not read. */
    REPLIES(4, 4, Optional.empty()),
    /** The state of open connections. */
    CONNECTIONS(1, 3, Optional.empty());

    final int reservePercent;
    private final int capPercent;
    private final Optional<GroupKind> group;

    /**
     * @param reservePercent the share of the heap that no other part can take
     * @param capPercent the largest share, unless a setting names another
     * @param group the group whose systems use the part; empty for all systems
     */
    MemoryPart(int reservePercent, int capPercent, Optional<GroupKind> group) {
        this.reservePercent = reservePercent;
        this.capPercent = capPercent;
        this.group = group;
    }

    /** The part for the tables of a group. */
    public static MemoryPart tablesOf(GroupKind group) {
        return switch (group) {
            case MONEY -> MONEY;
            case LIVE -> LIVE;
            case QUEUE -> QUEUE;
            case METRICS -> ALERTS;
        };
    }

    /** The name in settings, meters and refusals. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the part holds stored data. The others hold work in progress. */
    public boolean isData() {
        return compareTo(SERIES) <= 0;
    }

    /** Whether a node with these systems has the part. Money holds the keys too. */
    boolean isOn(Systems systems) {
        return this == MONEY || group.map(systems::uses).orElse(true);
    }

    /** The default cap. A node with fewer systems has larger buffers for them. */
    int capPercent(Systems systems) {
        int groupsOff = (int) Arrays.stream(GroupKind.values())
                .filter(kind -> !systems.uses(kind))
                .count();
        return isData() || this == QUERIES ? capPercent : capPercent * (1 + groupsOff);
    }
}
