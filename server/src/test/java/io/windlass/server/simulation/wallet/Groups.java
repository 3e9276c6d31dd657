package io.windlass.server.simulation.wallet;

import io.windlass.base.wire.Hashes;
import io.windlass.kernel.rule.CommandId;
import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.TriedFact.Group;
import io.windlass.server.simulation.wallet.TriedFact.Leg;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The global model of groups and holds that span partitions. Money moves only after every partition
 * has reserved its part and the coordinator has decided, and then everywhere or nowhere (I18, I19).
 * Each amount that a hold sends arrives once (I16).
 */
final class Groups {
    private final Map<TriedFact.Key, Open> open = new HashMap<>();
    private final Map<TriedFact.Key, Hold> holds = new HashMap<>();
    private final Verdicts verdicts = new Verdicts();

    /** A group that has not ended everywhere. */
    private static final class Open {
        private final Group group;
        private final int coordinator;
        private final long sequence;
        private final Set<Integer> others = new TreeSet<>();
        private final Set<Integer> answered = new HashSet<>();
        private final Set<Integer> reserved = new HashSet<>();

        /** The partitions that still have the reservation of a withdrawn attempt. */
        private final Set<Integer> stale = new HashSet<>();

        private boolean isWithdrawn;
        private boolean isDecided;
        private boolean isOver;

        Open(Group group, int coordinator, long sequence) {
            this.group = group;
            this.coordinator = coordinator;
            this.sequence = sequence;
            group.legs().forEach(leg -> others.addAll(List.of(leg.from(), leg.to())));
            others.remove(0);
        }
    }

    /** A hold whose receiver expects its money, with the amounts in transit. */
    private record Hold(Fact.Wanted wanted, Deque<Sent> sent) {}

    private record Sent(long paid, long released) {}

    static TriedFact.Key key(Fact.Wanted first) {
        return new TriedFact.Key(
                Hashes.ofTenantText(0, first.from()), CommandId.of(first.id()).value());
    }

    /** The groups that have hold legs. */
    Verdicts verdicts() {
        return verdicts;
    }

    void begin(Group group, int coordinator, long sequence) {
        Open begun = new Open(group, coordinator, sequence);
        Open other = open.put(key(group.first()), begun);
        if (other != null) {
            Violation.unless(other.isWithdrawn, "I7: a group begins twice: " + group);
            begun.stale.addAll(other.reserved);
        }
    }

    void withdrawn(Group group) {
        Optional.ofNullable(open.get(key(group.first()))).ifPresent(ended -> ended.isWithdrawn = true);
    }

    List<Leg> legs(TriedFact.Key key) {
        return find(key).group.legs();
    }

    int coordinator(TriedFact.Key key) {
        return find(key).coordinator;
    }

    void tried(TriedFact.Key key, int partition, boolean isReserved) {
        Open group = find(key);
        Violation.unless(
                group.others.contains(partition) && !group.stale.contains(partition) && group.answered.add(partition),
                () -> "I16: partition " + partition + " tries what it was not asked for");
        if (isReserved) {
            group.reserved.add(partition);
        }
    }

    void decided(TriedFact.Key key) {
        Open group = find(key);
        Violation.unless(
                group.reserved.equals(group.others) && !group.isDecided,
                () -> "I18: money moves that not all have reserved: " + group.group);
        group.isDecided = true;
    }

    /** A partition has settled or released its part. */
    void left(TriedFact.Key key, int partition, boolean hasMoved) {
        Open group = find(key);
        if (!hasMoved && group.stale.remove(partition)) {
            return;
        }
        Violation.unless(
                hasMoved ? group.isDecided : group.isOver && !group.isDecided,
                () -> "I19: a part ends as nobody has decided: " + group.group);
        Violation.unless(group.reserved.remove(partition), "I18: a part ends twice, or was never tried");
        forget(key, group);
    }

    void ended(Group ended, boolean hasMoved) {
        TriedFact.Key key = key(ended.first());
        Open group = find(key);
        Violation.unless(
                hasMoved == group.isDecided
                        && group.answered.equals(group.others)
                        && (!hasMoved || group.reserved.isEmpty()),
                () -> "I18: a group ends before all have done their part: " + ended);
        group.isOver = true;
        forget(key, group);
    }

    private void forget(TriedFact.Key key, Open group) {
        if (group.isOver && group.reserved.isEmpty()) {
            open.remove(key);
        }
    }

    /** A hold has its answer; if its receiver expects the money, that comes in parts. */
    void answered(Fact.Wanted wanted, boolean isExpected) {
        TriedFact.Key key = key(wanted);
        Open hold = open.remove(key);
        Violation.unless(
                hold != null && hold.reserved.equals(hold.others) == isExpected,
                () -> "I18: a hold ends as the other partition has not said: " + wanted);
        if (isExpected) {
            expect(wanted);
        }
    }

    /** A hold has begun whose receiver is in another partition. */
    void expect(Fact.Wanted wanted) {
        holds.put(key(wanted), new Hold(wanted, new ArrayDeque<>()));
    }

    /** A hold pays an account in another partition, or releases an amount that it expected. */
    void sent(String from, String hold, long paid, long released) {
        TriedFact.Key key = new TriedFact.Key(
                Hashes.ofTenantText(0, from), CommandId.of(hold).value());
        holds.get(key).sent.add(new Sent(paid, released));
    }

    Fact.Wanted arrived(TriedFact.Key key, long paid, long released) {
        Hold hold = holds.get(key);
        Violation.unless(
                hold != null && new Sent(paid, released).equals(hold.sent.poll()),
                () -> "I16: a hold pays what was not sent: " + paid + " and " + released);
        return hold.wanted;
    }

    /** The sequence at which an open request with this id began. */
    Optional<Long> begun(Ledger.Id id) {
        return find(id).map(group -> group.sequence);
    }

    /** The single transfer under an id that has not ended. */
    Optional<Fact.Wanted> wanted(Ledger.Id id) {
        return find(id).map(group -> group.group).filter(Group::isSingle).map(Group::first);
    }

    private Optional<Open> find(Ledger.Id id) {
        return open.values().stream()
                .filter(group -> !group.isOver
                        && group.group.first().from().equals(id.source())
                        && group.group.first().id().equals(id.id()))
                .findFirst();
    }

    private Open find(TriedFact.Key key) {
        Open group = open.get(key);
        Violation.unless(group != null, () -> "I16: nobody has begun " + key);
        return group;
    }

    boolean areOver() {
        return open.isEmpty() && verdicts.areOver() && holds.values().stream().allMatch(hold -> hold.sent.isEmpty());
    }

    @Override
    public String toString() {
        return open.values().stream().map(group -> group.group).toList()
                + " "
                + verdicts
                + " "
                + holds.values().stream().filter(hold -> !hold.sent.isEmpty()).toList();
    }
}
