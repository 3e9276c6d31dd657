package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.ReplaceMembers;
import io.windlass.features.leaderboard.keyrules.SetExpiry;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The steps that plans take on one key of a tenant. */
record KeySteps(int tenant, String key) {
    /** Submits a command to the key's partition, and goes on if it is accepted. */
    Step<Leaderboards> execute(KeyCommand command, Supplier<Step<Leaderboards>> then) {
        return new Plan.Execute<>(new Verb.Intent<>(Route.of(tenant, key), command), Plan.ifAccepted(then));
    }

    /** Submits a command, whose answer ends the plan. */
    Step<Leaderboards> finish(KeyCommand command) {
        return new Plan.Execute<>(new Verb.Intent<>(Route.of(tenant, key), command), Plan.Done::new);
    }

    /**
     * Deletes the key and answers whether it existed. A leaderboard without an expiry is only
     * emptied, because programs go on to report scores to it over HTTP.
     */
    Step<Leaderboards> delete(KeyState found) {
        Answer answer = KeyCommand.number(found.exists() ? 1 : 0);
        if (found.isHash() || found.expires()) {
            return execute(new KeyCommand.DeleteKey(tenant, key, false), () -> new Plan.Done<>(answer));
        }
        RangeRemoval.Range all = new RangeRemoval.Between(0, Integer.MAX_VALUE);
        return found.exists()
                ? new RangeRemoval(tenant, key, RangeRemoval.Order.HIGHEST_FIRST, all, removed -> answer).begin(1)
                : new Plan.Done<>(answer);
    }

    /**
     * Makes the key a sorted set of {@code members} without an expiry. The old members leave while
     * the new ones arrive, so readers never find the key empty in between.
     *
     * @param source the key from which the members move, if they do
     */
    Step<Leaderboards> replace(
            KeyState found,
            List<ReplaceMembers.Member> members,
            Optional<String> source,
            Supplier<Step<Leaderboards>> then) {
        Set<String> staying = members.stream().map(ReplaceMembers.Member::name).collect(Collectors.toSet());
        List<String> leaving = found.members().stream()
                .map(ReplaceMembers.Member::name)
                .filter(name -> !staying.contains(name))
                .toList();
        Supplier<Step<Leaderboards>> write =
                () -> write(new ReplaceMembers(tenant, key, leaving, members, source), 0, then);
        if (found.isHash()) {
            return execute(new KeyCommand.DeleteKey(tenant, key, false), write);
        }
        return found.expires() ? execute(SetExpiry.never(tenant, key), write) : write.get();
    }

    private Step<Leaderboards> write(ReplaceMembers all, int from, Supplier<Step<Leaderboards>> then) {
        if (from >= Math.max(all.removed().size(), all.added().size())) {
            return then.get();
        }
        return execute(
                new ReplaceMembers(tenant, key, part(all.removed(), from), part(all.added(), from), all.source()),
                () -> write(all, from + ReplaceMembers.MEMBERS_MAX, then));
    }

    /** The elements of one step, beginning at {@code from}. */
    static <T> List<T> part(List<T> all, int from) {
        int end = Math.min(all.size(), from + ReplaceMembers.MEMBERS_MAX);
        return List.copyOf(all.subList(Math.min(from, end), end));
    }
}
