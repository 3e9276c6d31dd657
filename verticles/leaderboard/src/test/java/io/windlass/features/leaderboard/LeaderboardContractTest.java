package io.windlass.features.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.spi.ranks.SortedSets;
import java.util.List;
import java.util.Set;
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

    @Test
    void aRunMeetsAllThereIs() {
        // Only an upgrade logs that one; SeasonTest has it.
        assertEquals(Set.of(), FeatureContract.eventsNotMet(feature, 20, 2_000, "SeasonClosed"::equals));
        assertEquals(Set.of(), FeatureContract.answersNotMet(feature, 20, 2_000));
    }
}
