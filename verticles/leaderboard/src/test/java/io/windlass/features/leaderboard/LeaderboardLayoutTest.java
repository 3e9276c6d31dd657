package io.windlass.features.leaderboard;

import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.spi.ranks.SortedSets;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LeaderboardLayoutTest {
    @Test
    void eventsInLogsAreReadAsTheyWere() throws IOException {
        GoldenEvents.check(
                new LeaderboardFeature(SortedSets.NONE, 0),
                Path.of("src/test/resources/golden/leaderboard/events.txt"));
    }
}
