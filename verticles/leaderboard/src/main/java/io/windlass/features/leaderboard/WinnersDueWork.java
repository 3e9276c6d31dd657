package io.windlass.features.leaderboard;

import io.windlass.features.leaderboard.core.BoardDivision;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.SpreadCauses;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.ChannelFeature;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Causes;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.split.Division;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/** The part of the leaderboards' feature that spans partitions, and announces the winners of a season. */
interface WinnersDueWork extends ChannelFeature<Leaderboards> {
    @Override
    default Division<Leaderboards> division() {
        return BoardDivision.rules();
    }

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

    /** The items of a batch go without their ranks in all partitions. */
    @Override
    default Plan<Leaderboards> beforeBatch(
            Map<Integer, Verb.Intent<Leaderboards>> intents, int first, ObjIntConsumer<Answer> onRefused) {
        return KeyHomes.beforeBatch(
                intents.values().iterator().next().spread().orElseThrow().apply(first));
    }
}
