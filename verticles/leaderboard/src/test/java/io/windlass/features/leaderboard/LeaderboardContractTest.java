package io.windlass.features.leaderboard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.spi.ranks.SortedSets;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderboardContractTest {
    private final LeaderboardFeature feature = new LeaderboardFeature(SortedSets.NONE, 0);

    @Seeds(30)
    void leaderboardsKeepTheContractOfFeatures(long seed) {
        FeatureContract.check(feature, seed, 200);
    }

    @Seeds(12)
    void anEventThatHasLeftMemoryIsRecalled(long seed) {
        assertTrue(FeatureContract.checkAgeing(feature, seed, 4_000) > 1, "nothing has left");
    }

    @Test
    void messagesAndExamplesAreSound() {
        FeatureContract.checkNumbers(List.of(feature));
        FeatureContract.checkExamples(feature);
    }
}
