package io.windlass.features.leaderboard.resp;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.GuardedChange;
import io.windlass.features.leaderboard.core.GuardedChange.Expected;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.core.RemoveMembers;
import io.windlass.features.leaderboard.resp.SortedSetRange.Places;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Removes the members in a range of ranks or scores. Each step looks up at most {@link #STEP} members, and
 * removes them if their scores are unchanged, as they always are in a {@link BatchDraft}.
 * Used by one request, on one thread at a time.
 */
final class RangeRemoval implements Plan<Leaderboards> {
    private static final int STEP = 1_000;

    /** The retry limit of a step whose members other clients have changed. */
    private static final int RETRIES_MAX = 1_000;

    static final Unavailable CONTENDED =
            new Unavailable(Unavailable.Reason.OVERLOADED, "other clients change these members too often: try again");

    private final int tenant;
    private final String leaderboard;
    private final Order order;
    private final Function<List<Entry>, Answer> answer;
    private final List<Entry> removed = new ArrayList<>();
    private Range range;
    private int left = Integer.MAX_VALUE;

    /** Computes the index range to remove, with the highest score at 0; a record of plain data. */
    interface Range {
        Places in(Members members);
    }

    /** The places from {@code from} to {@code end}, as far as there are members. */
    record Between(int from, int end) implements Range {
        @Override
        public Places in(Members members) {
            return new Places(from, Math.min(end, members.size()));
        }
    }

    /** The order of removal, which also determines how the range is recomputed after a step. */
    enum Order {
        /** The highest score first. */
        HIGHEST_FIRST,
        /** The lowest score first. */
        LOWEST_FIRST,
        /** The highest score first; the range keeps its start index. */
        BY_PLACE
    }

    /**
     * Creates a removal.
     *
     * @param answer builds the reply from the removed members, in order of removal
     */
    RangeRemoval(int tenant, String leaderboard, Order order, Range range, Function<List<Entry>, Answer> answer) {
        this.tenant = tenant;
        this.leaderboard = leaderboard;
        this.order = order;
        this.range = range;
        this.answer = answer;
    }

    @Override
    public Step<Leaderboards, Answer> begin(int partitions) {
        return lookUp(0);
    }

    private Step<Leaderboards, Answer> lookUp(int retries) {
        Route route = KeyRoutes.of(tenant, leaderboard);
        return Plan.read(route, new Find(BoardKeys.name(tenant, leaderboard), range, order, left))
                .then(part -> remove(route, part, retries));
    }

    private Step<Leaderboards, Answer> remove(Route route, Part part, int retries) {
        if (part.entries.isEmpty()) {
            return done();
        }
        left = Math.min(left, part.places.length());
        if (order == Order.BY_PLACE) {
            range = new Between(part.places.from(), part.places.from() + left);
        }
        return Plan.submit(route, removal(part.entries))
                .then(
                        success -> {
                            removed.addAll(part.entries);
                            left -= part.entries.size();
                            return left == 0 ? done() : lookUp(0);
                        },
                        refusal -> {
                            if (!refusal.isStale()) {
                                return Plan.refuse(refusal);
                            }
                            return retries < RETRIES_MAX ? lookUp(retries + 1) : Plan.refuse(CONTENDED);
                        });
    }

    private Step<Leaderboards, Answer> done() {
        return Plan.done(answer.apply(removed));
    }

    private Command<Leaderboards> removal(List<Entry> found) {
        List<Expected> expected = found.stream()
                .map(one -> new Expected(Player.of(tenant, leaderboard, one.user()), Optional.of(one.points())))
                .toList();
        List<Player> players = expected.stream().map(Expected::player).toList();
        return new GuardedChange(new RemoveMembers(tenant, leaderboard, players), expected);
    }

    /** The whole range, and the members that one step removes of it. */
    private record Part(Places places, List<Entry> entries) {}

    private record Find(Id128 leaderboard, Range range, Order order, int left) implements Lookup<Leaderboards, Part> {
        @Override
        public Finding<Leaderboards> ask(Leaderboards committed, Moment now, Consumer<Part> found) {
            Members members = Members.of(committed, leaderboard, now);
            Optional<Answer> refusal = SortedSetQuestions.refusal(members, leaderboard, now);
            if (refusal.isPresent()) {
                return new Finding.Found<>(refusal.get());
            }
            Places places = range.in(members);
            int count = Math.min(Math.min(left, places.length()), STEP);
            boolean isLowestFirst = order == Order.LOWEST_FIRST;
            List<Entry> entries = new ArrayList<>();
            if (count > 0) {
                entries.addAll(members.read(isLowestFirst ? places.end() - count : places.from(), count));
            }
            if (isLowestFirst) {
                Collections.reverse(entries);
            }
            return Lookup.done(found, new Part(places, entries));
        }
    }
}
