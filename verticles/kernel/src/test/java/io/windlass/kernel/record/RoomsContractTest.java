package io.windlass.kernel.record;

import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.record.rooms.RoomsFeature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A feature built from annotated records obeys the contract of all features. */
class RoomsContractTest {
    private static final int STEPS = 2_000;

    private final RoomsFeature feature = new RoomsFeature();

    @Seeds(5)
    void aFeatureOfDescribedRecordsKeepsTheContract(long seed) {
        FeatureContract.check(feature, seed, STEPS);
        FeatureContract.checkAgeing(feature, seed, STEPS);
    }

    @Test
    void numbersAndExamplesHold() {
        FeatureContract.checkNumbers(List.of(feature));
        FeatureContract.checkEndpoints(List.of(feature));
        FeatureContract.checkExamples(feature);
    }

    @Test
    void eventsInLogsAreReadAsTheyWere() throws IOException {
        GoldenEvents.check(feature, Path.of("src/test/resources/golden/rooms/events.txt"));
    }
}
