package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.board.Player;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.GuardedCommand;
import java.util.List;
import java.util.stream.Stream;

/** A command that changes the scores of the members it names, on one leaderboard. */
sealed interface MemberChange extends LeaderboardCommand, GuardedCommand<Leaderboards>
        permits PutScores, RemoveMembers {
    /** The tenant of the leaderboard. */
    int tenant();

    /** The id of the leaderboard. */
    String leaderboard();

    /** The members whose scores may change. */
    List<Player> players();

    @Override
    default Command<Leaderboards> guarded(Leaderboards committed, List<Command<Leaderboards>> others) {
        Stream<Player> theirs = others.stream()
                .filter(MemberChange.class::isInstance)
                .flatMap(one -> ((MemberChange) one).players().stream())
                .filter(one -> one.leaderboard().equals(leaderboard()));
        List<GuardedChange.Expected> expected = Stream.concat(players().stream(), theirs)
                .distinct()
                .map(one -> GuardedChange.Expected.of(committed, one))
                .toList();
        return new GuardedChange(this, expected);
    }
}
