package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.kernel.rule.Event;
import java.util.Optional;

/** An event that changes scores and links to each affected player's previous score event. */
public interface ScoreEvent extends Event<Leaderboards> {
    /** The score of a player before this event. */
    Held before(Player player);

    /** Whether it has changed a player's score in the season of {@code board}, and not copied it from elsewhere. */
    boolean concerns(Leaderboard board, Player player);

    /** The name of its leaderboard, unless the event shows that this had members before. */
    Optional<Id128> entered(Leaderboards state);
}
