package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * A member's heartbeat. It renews the session in the leader's memory; only format 4 logs it.
 *
 * @param generation the member's generation; negative to skip the check
 */
@Message(value = 0x0809, format = 2)
public record Beat(Group.Id group, String member, int generation) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group found = state.readers.group(group);
        if (!state.readers.isMember(found, member)) {
            return Outcome.refused(state.readers.stranger(found, member));
        }
        if (found.roster().isEmpty()) {
            return OpenRoster.before(found, List.of(), List.of(new Seen(this)), answer(state));
        }
        if (generation < 0 || generation == found.state().generation()) {
            state.readers.renew(found, member, moment);
        }
        return Outcome.answered(answer(state));
    }

    /** Returns success, or the error that makes the member rejoin. */
    Answer answer(Topics state) {
        Group found = state.readers.group(group);
        if (generation < 0) {
            return Logs.DONE;
        }
        return MemberCheck.refusal(state.readers, found, member, generation, Group.Phase.JOINING)
                .map(Answer::rejected)
                .orElse(Logs.DONE);
    }
}
