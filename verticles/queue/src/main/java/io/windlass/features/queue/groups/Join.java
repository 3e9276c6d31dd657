package io.windlass.features.queue.groups;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Protocols;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Joins or rejoins a group.
 *
 * @param isNew whether the member id may be unknown to the group
 * @param sharing Kafka's protocol type; empty for an HTTP member
 */
@Message(value = 0x0807, format = 2)
public record Join(
        Group.Id group,
        String member,
        boolean isNew,
        String client,
        GroupMember.Times times,
        String sharing,
        List<GroupMember.Protocol> protocols)
        implements GroupCommand, AddsRows {
    /** A join reads all members, so its time bounds their number and the sum of their subscriptions. */
    private static final int MEMBERS_MAX = 1_000;

    private static final int GROUP_BYTES_MAX = 8 << 20;
    private static final int PROTOCOLS_MAX = 10;
    private static final int HEAD_BYTES = 1_024;
    private static final int NAME_BYTES_MAX = 256;

    boolean isByHttp() {
        return sharing.isEmpty();
    }

    @Override
    public int bytes() {
        return HEAD_BYTES + size(protocols);
    }

    /** Without a reserve, members may join again, and an empty group may get one small member. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        Group found = state.readers.group(group);
        int free = state.readers
                .member(found, member)
                .map(known -> size(known.protocols()))
                .orElse(0);
        boolean hasPlace = free > 0
                || (state.readers.groups.contains(group) && found.members().isEmpty());
        return hasReserve || (hasPlace && size(protocols) <= Math.max(free, GroupMember.SMALL_BYTES));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        Optional<GroupMember> before = state.readers.member(found, member);
        if (before.isEmpty() && !isNew) {
            return Outcome.refused(state.readers.stranger(found, member));
        }
        Optional<GroupMember> twin = state.readers.twin(found, member).filter(one -> !isByHttp());
        List<GroupMember> others = state.readers
                .members(found)
                .filter(one -> !one.id().member().equals(member) && !twin.equals(Optional.of(one)))
                .toList();
        long bytes = size(protocols)
                + others.stream().mapToLong(one -> size(one.protocols())).sum();
        if (isTooLarge() || others.size() >= MEMBERS_MAX || bytes > GROUP_BYTES_MAX) {
            return Outcome.refused(QueueRejection.GROUP_FULL);
        }
        if (!fits(found, others)) {
            return Outcome.refused(QueueRejection.PROTOCOL_DIFFERS);
        }
        Outcome<Topics> outcome = twin.isPresent() ? succeed(found, twin.get()) : enter(found, before, state);
        boolean isLarge = others.size() >= AllowLargeGroups.MEMBERS_ABOVE
                || size(protocols) > AllowLargeGroups.SUBSCRIPTION_BYTES_ABOVE;
        return isLarge ? new AllowLargeGroups(group).before(outcome, state) : outcome;
    }

    private Outcome<Topics> enter(Group found, Optional<GroupMember> before, Topics state) {
        return before.isPresent() && isKnown(found, before.get(), state)
                ? Outcome.answered(Answer.done(out -> out.text("member", member)))
                : Outcome.logged(new Joined(this));
    }

    /**
     * A static member that has restarted takes its place at once; with its assignment, if that
     * still suits it.
     */
    private Outcome<Topics> succeed(Group found, GroupMember twin) {
        String old = twin.id().member();
        String protocol = found.state().protocol();
        boolean isAlike = found.state().phase() == Group.Phase.STABLE
                && found.state().type().equals(sharing)
                && names(protocols).equals(names(twin.protocols()))
                && Assignment.topics(made(found, 0, 0).metadata(protocol))
                        .equals(Assignment.topics(twin.metadata(protocol)));

        Leave leave = new Leave(group, List.of(old), /* isForSilence= */ false);
        List<Event<Topics>> rebalance = List.of(new Left(leave, leave.members()), new Joined(this));
        // A log of format 2 has the rebalance in both cases.
        return isAlike
                ? new Outcome.Logged<>(List.of(new MemberReplaced(this, old)), rebalance)
                : new Outcome.Logged<>(rebalance);
    }

    private static List<String> names(List<GroupMember.Protocol> protocols) {
        return protocols.stream().map(GroupMember.Protocol::name).toList();
    }

    private boolean isTooLarge() {
        return member.isEmpty()
                || Stream.of(member, client, sharing).anyMatch(Join::isLong)
                || protocols.isEmpty()
                || protocols.size() > PROTOCOLS_MAX;
    }

    private static int size(List<GroupMember.Protocol> protocols) {
        return protocols.stream()
                .mapToInt(one -> one.name().length() * 3 + one.metadata().size())
                .sum();
    }

    /** Names are limited so that a group's row can list all its members. */
    private static boolean isLong(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX;
    }

    /** Whether the member shares a protocol type and an assignment strategy with the others. */
    private boolean fits(Group found, List<GroupMember> all) {
        GroupMember own = made(found, 0, 0);
        if (all.stream().anyMatch(one -> Sharing.of(one) != Sharing.of(own))) {
            return false;
        }
        List<GroupMember> others = all.stream().filter(one -> !one.isByHttp()).toList();
        return isByHttp()
                || others.isEmpty()
                || (found.state().type().equals(sharing)
                        && Protocols.common(Stream.concat(Stream.of(own), others.stream())
                                        .toList())
                                .isPresent());
    }

    /** Whether this rejoin needs no rebalance. A leader requests one by rejoining. */
    private boolean isKnown(Group found, GroupMember before, Topics state) {
        boolean isSame = before.protocols().equals(protocols);
        if (isByHttp()) {
            return isSame && found.isShared(state.changes());
        }
        int generation = found.state().generation();
        return isSame
                && found.state().phase() != Group.Phase.JOINING
                && before.generation() == generation
                && (found.state().phase() == Group.Phase.SYNCING
                        || !found.state().leader().equals(member));
    }

    /** The member as it joins the next generation. */
    GroupMember made(Group found, int generation, long timeNanos) {
        long patience = isByHttp() ? 0 : times.rebalanceNanos();
        return new GroupMember(
                new GroupMember.Id(found.number(), member),
                client,
                isByHttp(),
                times,
                generation,
                protocols,
                Bytes.NONE,
                timeNanos + times.sessionNanos() + patience);
    }
}
