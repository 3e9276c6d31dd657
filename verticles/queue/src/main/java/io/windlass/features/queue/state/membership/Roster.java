package io.windlass.features.queue.state.membership;

import io.windlass.base.wire.Id128;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sums over the members of a group, with which a request is decided without reading the other members.
 *
 * @param newest the last {@link RosterEntry} of the group
 * @param rebalanceNanos the time for each phase of the present rebalance
 * @param protocols the assignment strategies of the Kafka members
 * @param predatesFormat5 see {@link Group#predatesFormat5}
 */
public record Roster(
        Id128 newest,
        Counts counts,
        Sharing sharing,
        long rebalanceNanos,
        List<Support> protocols,
        boolean predatesFormat5) {
    public static Roster empty(boolean predatesFormat5) {
        return new Roster(
                RosterEntry.END, new Counts(0, 0, 0, 0, 0), Sharing.PARTITIONS, 0, List.of(), predatesFormat5);
    }

    /** The numbers of members by their protocol, and of the entries with a {@link RosterEntry.Status}. */
    public record Counts(int kafka, int http, int reserved, int joined, int unsynced) {}

    /** The number of members that know a strategy. */
    public record Support(String name, int members) {}

    public int size() {
        return counts.kafka + counts.http;
    }

    /** Whether every Kafka member knows a strategy. */
    public boolean isCommon(String protocol) {
        return protocols.contains(new Support(protocol, counts.kafka));
    }

    /** Adds a member to the sums for a {@code step} of 1, and subtracts it for -1. */
    public Roster counting(GroupMember member, int step) {
        Map<String, Integer> sums = new TreeMap<>();
        protocols.forEach(one -> sums.put(one.name, one.members));
        if (!member.isByHttp()) {
            member.protocolNames().stream().distinct().forEach(name -> sums.merge(name, step, Integer::sum));
        }
        List<Support> known = sums.entrySet().stream()
                .filter(one -> one.getValue() > 0)
                .map(one -> new Support(one.getKey(), one.getValue()))
                .toList();
        Counts after = new Counts(
                counts.kafka + (member.isByHttp() ? 0 : step),
                counts.http + (member.isByHttp() ? step : 0),
                counts.reserved,
                counts.joined,
                counts.unsynced);
        return new Roster(newest, after, Sharing.of(member), rebalanceNanos, known, predatesFormat5);
    }

    Roster counting(RosterEntry.Status status, int step) {
        Counts after = new Counts(
                counts.kafka,
                counts.http,
                counts.reserved + (status == RosterEntry.Status.RESERVED ? step : 0),
                counts.joined + (status == RosterEntry.Status.JOINED ? step : 0),
                counts.unsynced + (status == RosterEntry.Status.UNSYNCED ? step : 0));
        return new Roster(newest, after, sharing, rebalanceNanos, protocols, predatesFormat5);
    }

    Roster endingWith(Id128 entry) {
        return new Roster(entry, counts, sharing, rebalanceNanos, protocols, predatesFormat5);
    }

    public Roster withRebalanceNanos(long nanos) {
        return new Roster(newest, counts, sharing, nanos, protocols, predatesFormat5);
    }
}
