package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.state.PaymentSettings;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HotelContractTest {
    private final HotelFeature feature = new HotelFeature(PaymentSettings.none(), 0);

    @BeforeAll
    static void currenciesAreLent() {
        LentTables.lend(new WalletFeature());
    }

    @Seeds(10)
    void hotelsKeepTheContractOfFeatures(long seed) {
        FeatureContract.check(feature, seed, 300);
    }

    @Seeds(3)
    void aKeyThatHasLeftMemoryIsRecalled(long seed) {
        FeatureContract.checkAgeing(feature, seed, 300);
    }

    @Test
    void messagesAndExamplesAreSound() {
        FeatureContract.checkNumbers(List.of(feature));
        FeatureContract.checkEndpoints(List.of(feature));
        FeatureContract.checkExamples(feature);
    }

    @Test
    void eventsAreReadAsTheyWereEverWritten() throws IOException {
        GoldenEvents.check(feature, Path.of("src/test/resources/golden/hotel/events.txt"));
    }

    /** The answers of wallet and payments are met in the tests of paid stays. */
    @Tag("slow")
    @Test
    void aRunMeetsAllThereIs() {
        assertEquals(
                Set.of(
                        "Confirmed hotel",
                        "ReservationSettled",
                        "OnlineSettled",
                        "LaterSettled",
                        "RefusedRefundNoted"),
                FeatureContract.eventsNotMet(feature, 20, 2_000));
        Set<String> missing =
                FeatureContract.answersNotMet(
                        feature,
                        20,
                        2_000,
                        name -> name.endsWith("_status") || name.contains("/stuck"));
        for (long seed = 1; seed <= 40 && !missing.isEmpty(); seed++) {
            missing.removeAll(
                    FeatureContract.answersMet(
                            feature, "/v1/reservations.*|.*(hotel_id|room_type).", seed, 2_000));
        }
        assertEquals(Set.of(), missing);
    }
}
