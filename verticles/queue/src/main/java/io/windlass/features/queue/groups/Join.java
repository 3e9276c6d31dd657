package io.windlass.features.queue.groups;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Roster;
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
    private static final int FORMAT_4_MEMBERS_MAX = 200;
    private static final int FORMAT_4_BYTES_MAX = 32_768;

    /** The row of a group names the strategies of all its members. */
    private static final int GROUP_PROTOCOLS_MAX = 100;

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
        boolean hasPlace = free > 0 || (state.readers.groups.contains(group) && found.size() == 0);
        return hasReserve || (hasPlace && size(protocols) <= Math.max(free, GroupMember.SMALL_BYTES));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        Optional<GroupMember> before = state.readers.member(found, member);
        boolean hasId =
                before.isPresent() || state.readers.entries.find(found, member).isPresent();
        if (!hasId && !isNew) {
            return Outcome.refused(state.readers.stranger(found, member));
        }
        Optional<GroupMember> twin = state.readers.twin(found, member).filter(one -> !isByHttp());
        Roster all = state.readers.roster(found);
        Roster others = before.or(() -> twin).map(one -> all.counting(one, -1)).orElse(all);
        Optional<QueueRejection> refusal = refusal(found, others);
        if (refusal.isPresent()) {
            return Outcome.refused(refusal.get());
        }
        if (before.filter(one -> one.isByHttp() != isByHttp()).isPresent()) {
            return Outcome.refused(isByHttp() ? QueueRejection.MEMBER_DOUBLED : QueueRejection.MEMBER_UNKNOWN);
        }
        if (before.isPresent() && isKnown(found, before.get(), state)) {
            return Outcome.answered(answer());
        }
        Optional<GroupMember> alike = twin.filter(one -> suits(found, one));
        Event<Topics> event =
                alike.isPresent() ? new MemberReplaced(this, alike.get().id().member()) : new Joined(this);
        List<Event<Topics>> inFormat4 =
                twin.isPresent() && alike.isEmpty() ? List.of(left(twin.get()), event) : List.of(event);
        boolean isLarge = others.size() >= FORMAT_4_MEMBERS_MAX || size(protocols) > FORMAT_4_BYTES_MAX;
        return OpenRoster.before(found, List.of(event), isLarge ? List.of() : inFormat4, answer());
    }

    Answer answer() {
        return Answer.done(out -> out.text("member", member));
    }

    private Left left(GroupMember twin) {
        List<String> gone = List.of(twin.id().member());
        return new Left(new Leave(group, gone, /* isForSilence= */ false), gone);
    }

    /** Whether a static member that has restarted can keep the assignment of its earlier process. */
    private boolean suits(Group found, GroupMember twin) {
        GroupMember own = made(found, 0, 0);
        String protocol = found.state().protocol();
        return found.state().phase() == Group.Phase.STABLE
                && found.state().type().equals(sharing)
                && own.protocolNames().equals(twin.protocolNames())
                && Assignment.topics(own.metadata(protocol)).equals(Assignment.topics(twin.metadata(protocol)));
    }

    /** The reason why the member cannot be in a group with the {@code others}. */
    Optional<QueueRejection> refusal(Group found, Roster others) {
        GroupMember own = made(found, 0, 0);
        if (protocols.isEmpty() || !fits(found, own, others)) {
            return Optional.of(QueueRejection.PROTOCOL_DIFFERS);
        }
        boolean isTooLarge = member.isEmpty()
                || protocols.size() > PROTOCOLS_MAX
                || Stream.concat(Stream.of(member, client, sharing), own.protocolNames().stream())
                        .anyMatch(Join::isLong)
                || others.counting(own, 1).protocols().size() > GROUP_PROTOCOLS_MAX;
        return isTooLarge ? Optional.of(QueueRejection.GROUP_FULL) : Optional.empty();
    }

    private static int size(List<GroupMember.Protocol> protocols) {
        return protocols.stream()
                .mapToInt(one -> one.name().length() * 3 + one.metadata().size())
                .sum();
    }

    private static boolean isLong(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX;
    }

    /** Whether the member shares a protocol type and an assignment strategy with the others. */
    private boolean fits(Group found, GroupMember own, Roster others) {
        if (others.size() > 0 && others.sharing() != Sharing.of(own)) {
            return false;
        }
        return isByHttp()
                || others.counts().kafka() == 0
                || (found.state().type().equals(sharing)
                        && own.protocolNames().stream().anyMatch(others::isCommon));
    }

    /** Whether this rejoin needs no rebalance. A leader requests one by rejoining. */
    private boolean isKnown(Group found, GroupMember before, Topics state) {
        boolean isSame = before.protocols().equals(protocols);
        if (isByHttp()) {
            return isSame && found.isShared(state.changes());
        }
        return isSame
                && found.state().phase() != Group.Phase.JOINING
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
