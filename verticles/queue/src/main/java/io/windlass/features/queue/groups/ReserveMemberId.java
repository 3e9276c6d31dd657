package io.windlass.features.queue.groups;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.RosterRebalance;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Reserves the id with which a client will join. A client that repeats its join then stays one member. */
@Message(value = 0x0857, format = 5)
public record ReserveMemberId(Join join) implements GroupCommand, AddsRows {
    /** The reservation for a join, whose subscriptions it does not need. */
    public static ReserveMemberId of(Join join) {
        List<GroupMember.Protocol> names = join.protocols().stream()
                .map(one -> new GroupMember.Protocol(one.name(), Bytes.NONE))
                .toList();
        return new ReserveMemberId(new Join(
                join.group(), join.member(), /* isNew= */ true, join.client(), join.times(), join.sharing(), names));
    }

    @Override
    public Group.Id group() {
        return join.group();
    }

    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        boolean isFirst =
                state.readers.roster(state.readers.group(group())).counts().reserved() == 0;
        return hasReserve || (isFirst && join.isFreeing(state, /* hasReserve= */ false));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group());
        if (state.readers.member(found, join.member()).isPresent()) {
            return UNCHANGED;
        }
        return join.refusal(found, state.readers.roster(found))
                .map(Outcome::<Topics>refused)
                .orElseGet(() -> OpenRoster.before(found, List.of(new MemberIdReserved(this)), List.of(), Logs.DONE));
    }

    /** A client was given its member id. */
    @Message(value = 0x08D7, format = 5)
    public record MemberIdReserved(ReserveMemberId cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            new RosterRebalance(state, state.readers.group(cause.group()), moment)
                    .reserve(cause.join.member(), cause.join.times());
        }
    }
}
