package io.windlass.features.webhooks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WebhooksContractTest {
    private final WebhooksFeature feature = new WebhooksFeature(() -> 7, Set.of());

    @Seeds(10)
    void webhooksKeepTheContractOfFeatures(long seed) {
        FeatureContract.check(feature, seed, 300);
    }

    @Test
    void messagesAndExamplesAreSound() {
        FeatureContract.checkNumbers(List.of(feature));
        FeatureContract.checkEndpoints(List.of(feature));
        FeatureContract.checkExamples(feature);
    }

    @Test
    void eventsAreReadAsTheyWereEverWritten() throws IOException {
        GoldenEvents.check(feature, Path.of("src/test/resources/golden/webhooks/events.txt"));
    }

    @Test
    void aRunMeetsAllThereIs() {
        // Deliveries need a feed or format 3: see CursorsTest and WebhooksTest.
        Set<String> elsewhere = Set.of(
                "Announced",
                "Attempted",
                "AttemptRefused",
                "CursorMoved",
                "DeliveryAttempted",
                "Resent",
                "DeliveryForgotten");
        assertEquals(Set.of(), FeatureContract.eventsNotMet(feature, 30, 2_000, elsewhere::contains));
        assertEquals(
                Set.of(),
                FeatureContract.answersNotMet(
                        feature, 30, 2_000, name -> name.contains("/deliveries") || name.contains("last_error")));
    }
}
