package io.windlass.server.config;

import java.util.Locale;
import java.util.Optional;

/** The parts of the memory budget. With all systems on, their defaults add up to the budget. */
public enum MemoryPart {
    /** The tables of wallet, payments, hotels, keys and webhooks. */
    MONEY(32, Optional.of(GroupKind.MONEY)),
    /** The tables of leaderboards, friends and places. */
    LIVE(8, Optional.of(GroupKind.LIVE)),
    /** The tables of topics and consumer groups. */
    QUEUE(4, Optional.of(GroupKind.QUEUE)),
    /** The tables of alert rules, alerts and scrape jobs. */
    ALERTS(1, Optional.of(GroupKind.METRICS)),
    /** The labels and newest samples of time series. */
    SERIES(11, Optional.of(GroupKind.METRICS)),
    /** The samples that running queries hold. */
    QUERIES(6, Optional.of(GroupKind.METRICS)),
    /** Record batches while they are decompressed, and their messages until they are answered. */
    BATCHES(2, Optional.of(GroupKind.QUEUE)),
    /** Commands that wait for a partition. */
    COMMANDS(4, Optional.empty()),
    /** Request bodies and frames that arrive in several pieces. */
    REQUESTS(5, Optional.empty()),
    /** Replies that clients have not read. */
    REPLIES(4, Optional.empty()),
    /** The state of open connections. */
    CONNECTIONS(3, Optional.empty());

    private final int percent;
    private final Optional<GroupKind> group;

    /**
     * @param percent the default share of the heap
     * @param group the group whose systems use the part; empty for all systems
     */
    MemoryPart(int percent, Optional<GroupKind> group) {
        this.percent = percent;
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

    /** The default weight on a node with these systems. Without a wallet, money holds only keys. */
    int weight(Systems systems) {
        if (group.map(systems::uses).orElse(true)) {
            return percent;
        }
        return this == MONEY ? 2 : 0;
    }
}
