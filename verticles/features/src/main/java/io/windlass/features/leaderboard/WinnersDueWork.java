package io.windlass.features.leaderboard;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadCauses;
import io.windlass.kernel.feature.Causes;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;

/** The part of the leaderboards' feature that tallies and announces the winners of a season. */
interface WinnersDueWork extends Feature<Leaderboards> {

    @Override
    default List<Errand<Leaderboards>> errands(Leaderboards committed) {
        return committed.winners().errands();
    }

    @Override
    default List<Effect<Leaderboards>> effects(Leaderboards committed, Deadlines deadlines) {
        return committed.winners().effects(deadlines);
    }

    @Override
    default Causes<Leaderboards> causes(List<Causes.Log<Leaderboards>> group) {
        return new SpreadCauses(group);
    }
}
