package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * A member's heartbeat.
 *
 * @param generation the member's generation; negative to skip the check
 */
@Message(value = 0x0809, format = 2)
public record Beat(Group.Id group, String member, int generation) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        Optional<GroupMember> known = state.readers.member(found, member);
        if (known.isEmpty()) {
            return Outcome.refused(state.readers.stranger(found, member));
        }
        if (known.get().isSeenLongAgo(moment.timeNanos())) {
            return Outcome.logged(new Seen(this));
        }
        return Outcome.answered(answer(state));
    }

    /** Returns success, or the error that makes the member rejoin. */
    Answer answer(Topics state) {
        Group found = state.readers.group(group);
        if (generation < 0) {
            return Logs.DONE;
        }
        return MemberCheck.refusal(state.readers, found, member, generation)
                .map(Answer::rejected)
                .orElse(Logs.DONE);
    }
}
