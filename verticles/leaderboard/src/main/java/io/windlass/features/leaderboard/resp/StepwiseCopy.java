package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.ReplaceMembers;
import io.windlass.features.leaderboard.keyrules.ReplaceMembers.Member;
import io.windlass.features.leaderboard.keyrules.SetExpiry;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Replaces the members of a key in parts, for a leader of format 3. */
record StepwiseCopy(KeySteps to, List<Member> members) {
    /** Replaces errors that invite a retry, which would keep only the rest of the source. */
    private static final Answer UNFINISHED =
            RedisArguments.refusal("the destination has all members, but the source may still have some:"
                    + " delete the source, and do not rename it again");

    Step<Leaderboards, Answer> store() {
        return to.read(KeyState.MEMBERS_MAX).then(old -> replace(old, Optional.empty()));
    }

    /** The source loses no member before the destination has them all, and each takes its newest score along. */
    Step<Leaderboards, Answer> move(KeySteps from, KeyState source) {
        Optional<String> key = Optional.of(from.key());
        return to.read(KeyState.MEMBERS_MAX).then(old -> {
            if (source.expires() && !old.isUnowned()) {
                return Plan.refuse(KeyRejection.LEADERBOARD_CANNOT_EXPIRE);
            }
            boolean isOneStep = Math.max(members.size(), old.size()) <= ReplaceMembers.MEMBERS_MAX;
            return replace(old, isOneStep ? key : Optional.empty())
                    .then(() -> write(List.of(), key, isOneStep ? members.size() : 0)
                            .then(() -> moveExpiry(from, source))
                            .recover(why -> Plan.refuse(UNFINISHED)));
        });
    }

    private Step<Leaderboards, Answer> moveExpiry(KeySteps from, KeyState source) {
        return source.expires()
                ? to.submit(new SetExpiry(to.tenant(), to.key(), source.expiresAtMillis(), false, 0))
                        .then(() -> from.submit(SetExpiry.never(from.tenant(), from.key())))
                : Plan.done(Plan.OK);
    }

    private Step<Leaderboards, Answer> replace(KeyState old, Optional<String> source) {
        Set<String> staying = members.stream().map(Member::name).collect(Collectors.toSet());
        List<String> leaving = old.members().stream()
                .map(Member::name)
                .filter(name -> !staying.contains(name))
                .toList();
        if (!old.isHash() && !old.expires()) {
            return write(leaving, source, 0);
        }
        return (old.isHash() ? to.delete(old) : to.submit(SetExpiry.never(to.tenant(), to.key())))
                .then(() -> write(leaving, source, 0));
    }

    private Step<Leaderboards, Answer> write(List<String> leaving, Optional<String> source, int first) {
        return first >= Math.max(leaving.size(), members.size())
                ? Plan.done(Plan.OK)
                : to.submit(new ReplaceMembers(
                                to.tenant(), to.key(), part(leaving, first), part(members, first), source))
                        .then(() -> write(leaving, source, first + ReplaceMembers.MEMBERS_MAX));
    }

    private static <T> List<T> part(List<T> all, int first) {
        int end = Math.min(all.size(), first + ReplaceMembers.MEMBERS_MAX);
        return List.copyOf(all.subList(Math.min(first, end), end));
    }
}
