package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.ReplaceMembers;
import io.windlass.features.leaderboard.keyrules.SetExpiry;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The steps that plans take on one key of a tenant. */
record KeySteps(int tenant, String key) {
    /** Reads the key without its members. */
    Step<Leaderboards, KeyState> read() {
        return read(KeyState.NO_MEMBERS);
    }

    /** Reads the key with its members, and refuses more than {@code limit}. */
    Step<Leaderboards, KeyState> read(int limit) {
        return read(limit, Optional.empty());
    }

    private Step<Leaderboards, KeyState> read(int limit, Optional<List<String>> among) {
        return Plan.read(Route.of(tenant, key), new KeyState.ReadKey(BoardKeys.name(tenant, key), limit, among));
    }

    /** Reads the key with those of {@code names} that it has, however large it is. */
    Step<Leaderboards, KeyState> readAmong(List<String> names) {
        return read(KeyState.NO_MEMBERS, Optional.of(names));
    }

    Step<Leaderboards, Answer> submit(KeyCommand command) {
        return Plan.submit(Route.of(tenant, key), command);
    }

    /**
     * Deletes the key and answers whether it existed. A leaderboard without an expiry is only
     * emptied, because programs go on to report scores to it over HTTP.
     */
    Step<Leaderboards, Answer> delete(KeyState found) {
        Answer answer = KeyCommand.number(found.exists() ? 1 : 0);
        if (found.isHash() || found.expires()) {
            return submit(new KeyCommand.DeleteKey(tenant, key, false)).map(success -> answer);
        }
        RangeRemoval.Range all = new RangeRemoval.Between(0, Integer.MAX_VALUE);
        return found.exists()
                ? new RangeRemoval(tenant, key, RangeRemoval.Order.HIGHEST_FIRST, all, removed -> answer).begin(1)
                : Plan.done(answer);
    }

    /**
     * Makes the key a sorted set of {@code members} without an expiry. The old members leave while
     * the new ones arrive, so readers never find the key empty in between.
     *
     * @param source the key from which the members move, if they do
     */
    Step<Leaderboards, Answer> replace(KeyState found, List<ReplaceMembers.Member> members, Optional<String> source) {
        Set<String> staying = members.stream().map(ReplaceMembers.Member::name).collect(Collectors.toSet());
        List<String> leaving = found.members().stream()
                .map(ReplaceMembers.Member::name)
                .filter(name -> !staying.contains(name))
                .toList();
        Supplier<Step<Leaderboards, Answer>> write =
                () -> write(new ReplaceMembers(tenant, key, leaving, members, source), 0);
        if (found.isHash()) {
            return submit(new KeyCommand.DeleteKey(tenant, key, false)).then(write);
        }
        return found.expires() ? submit(SetExpiry.never(tenant, key)).then(write) : write.get();
    }

    private Step<Leaderboards, Answer> write(ReplaceMembers all, int from) {
        if (from >= Math.max(all.removed().size(), all.added().size())) {
            return Plan.done(Plan.OK);
        }
        return submit(new ReplaceMembers(tenant, key, part(all.removed(), from), part(all.added(), from), all.source()))
                .then(() -> write(all, from + ReplaceMembers.MEMBERS_MAX));
    }

    /** The elements of one step, beginning at {@code from}. */
    static <T> List<T> part(List<T> all, int from) {
        int end = Math.min(all.size(), from + ReplaceMembers.MEMBERS_MAX);
        return List.copyOf(all.subList(Math.min(from, end), end));
    }
}
