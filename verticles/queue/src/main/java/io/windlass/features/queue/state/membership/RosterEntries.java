package io.windlass.features.queue.state.membership;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The table of roster entries. A change returns the group with its new sums, which the caller stores. */
public record RosterEntries(Records<Id128, RosterEntry> rows) {
    /** The entry of a member, or of a reserved id. */
    public Optional<RosterEntry> find(Group group, String member) {
        return rows.find(memberKey(group, member))
                .or(() -> ofInstance(group, member).filter(one -> one.member().equals(member)));
    }

    /** The entry of the static member with the instance id that {@code member} holds. */
    public Optional<RosterEntry> ofInstance(Group group, String member) {
        return instanceKey(group, member).flatMap(rows::find);
    }

    /** The entries of a group in joining order. */
    public List<RosterEntry> all(Group group) {
        List<RosterEntry> all = new ArrayList<>();
        Id128 next = group.roster().map(Roster::newest).orElse(RosterEntry.END);
        while (!next.equals(RosterEntry.END)) {
            RosterEntry entry = rows.get(next);
            all.add(entry);
            next = entry.links().older();
        }
        Collections.reverse(all);
        return all;
    }

    /** Gives a member a status and a new session. A static member takes the entry of its instance. */
    public Group put(Group group, String member, RosterEntry.Status status, GroupMember.Times times, long nowNanos) {
        Id128 key = instanceKey(group, member)
                .filter(any -> status != RosterEntry.Status.POLLING)
                .orElseGet(() -> memberKey(group, member));
        Roster roster = group.roster().orElseThrow().counting(status, 1);
        Optional<RosterEntry> before = rows.find(key);
        RosterEntry.Links links =
                before.map(RosterEntry::links).orElse(new RosterEntry.Links(roster.newest(), RosterEntry.END));
        rows.put(new RosterEntry(key, group.number(), member, status, times, nowNanos, links));
        if (before.isPresent()) {
            return group.with(roster.counting(before.get().status(), -1));
        }
        link(links.older(), key);
        return group.with(roster.endingWith(key));
    }

    public Group remove(Group group, String member) {
        RosterEntry entry = find(group, member).orElseThrow();
        rows.remove(entry.id());
        link(entry.links().older(), entry.links().newer());
        Roster roster = group.roster().orElseThrow().counting(entry.status(), -1);
        return group.with(
                roster.newest().equals(entry.id())
                        ? roster.endingWith(entry.links().older())
                        : roster);
    }

    /** Removes the entries of a group that is being deleted. */
    public void removeAll(Group group) {
        all(group).forEach(entry -> rows.remove(entry.id()));
    }

    private void link(Id128 older, Id128 newer) {
        rows.find(older).ifPresent(entry -> rows.put(entry.linked(entry.links().older(), newer)));
        rows.find(newer)
                .ifPresent(entry -> rows.put(entry.linked(older, entry.links().newer())));
    }

    private static Id128 memberKey(Group group, String member) {
        return Hashes.ofTenantText(group.number(), "member " + member);
    }

    private static Optional<Id128> instanceKey(Group group, String member) {
        return ReaderGroups.instance(member).map(name -> Hashes.ofTenantText(group.number(), "instance " + name));
    }
}
