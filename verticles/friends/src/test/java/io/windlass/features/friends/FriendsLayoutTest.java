package io.windlass.features.friends;

import io.windlass.kernel.feature.contract.GoldenEvents;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FriendsLayoutTest {
    @Test
    void eventsInLogsAreReadAsTheyWere() throws IOException {
        GoldenEvents.check(new FriendsFeature(), Path.of("src/test/resources/golden/friends/events.txt"));
    }
}
