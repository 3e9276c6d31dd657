package io.windlass.features.leaderboard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.spi.ranks.SortedSets;
import java.util.Collections;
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
        // Few random reports find their leaderboard and its season, so they are drawn more often.
        var endpoints = feature.endpoints().stream()
                .flatMap(one -> Collections.nCopies(one.id().isPresent() ? 20 : 1, one).stream())
                .toList();

        assertTrue(FeatureContract.checkAgeing(feature, endpoints, seed, 4_000) > 1, "nothing has left");
    }

    @Test
    void messagesAndExamplesAreSound() {
        FeatureContract.checkNumbers(List.of(feature));
        FeatureContract.checkExamples(feature);
    }
}
