package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.ScriptedRun;
import io.windlass.kernel.feature.contract.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class HotelContractTest {
    private static final String OPENING = "(?<=PUT ).*(hotel_id|room_type).";
    private static final List<String> CHOICES = List.of(
            "/v1/(hotels|users).*",
            OPENING + "|/v1/reservations(/draft|/[^/]*|.*/cancel)?",
            OPENING + "|(?<=PUT ).*taxes" + "|.*/(draft|change|change/simulate|availability|refund)");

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

    /** Among all endpoints a draft seldom finds its hotel, so runs have a choice of them. */
    @Seeds(3)
    void reservationsKeepTheContract(long seed) {
        CHOICES.forEach(paths -> FeatureContract.check(feature, paths, seed, 900));
    }

    @Test
    void taxedStaysKeepTheContract() {
        ScriptedRun run = new ScriptedRun(feature);
        Map<String, String> guest = Map.of("name", "Bo", "email", "bo@example.org");
        String hotel = "/v1/hotels/{hotel_id}";
        run.call("PUT " + hotel, "hotel_id", "h", "name", "Inn", "currency", "USD");
        run.call(
                "PUT " + hotel + "/room-types/{room_type}",
                "hotel_id",
                "h",
                "room_type",
                "a",
                "name",
                "A",
                "rooms",
                9L,
                "guests",
                2L,
                "rate",
                "20");
        run.call("PUT " + hotel + "/taxes", "hotel_id", "h", "taxes", List.of(Map.of("name", "Fee", "per_night", "2")));
        run.call("GET /v1/reservations/{reservation_id}", "reservation_id", draft(run, guest));
        run.call("POST /v1/reservations", "reservation_id", draft(run, guest), "account_id", "ann");
        run.call("POST /v1/reservations", "reservation_id", draft(run, guest), "return_url", "https://inn.example/");
        run.call("POST /v1/reservations/{reservation_id}/cancel", "reservation_id", draft(run, Map.of("name", "Al")));
        Object dropped = draft(run, guest, "user", "bo");
        run.call("POST /v1/reservations/{reservation_id}/cancel", "reservation_id", dropped, "reason", "ill");
        run.call("GET /v1/reservations/{reservation_id}", "reservation_id", dropped);
        run.call("GET " + hotel + "/reservations", "hotel_id", "h", "date", "2027-03-01");
        run.call("GET /v1/reservations", "email", "bo@example.org");
        run.call("GET /v1/arrivals");
        assertEquals(
                List.of(),
                run.call("DELETE " + hotel + "/taxes", "hotel_id", "h").get("taxes"));
        run.checkReplay();
    }

    private static Object draft(ScriptedRun run, Map<String, String> guest, Object... more) {
        return run.call(
                        "POST /v1/reservations/draft",
                        Inn.before(
                                more,
                                "hotel_id",
                                "h",
                                "room_type",
                                "a",
                                "check_in",
                                "2027-03-01",
                                "check_out",
                                "2027-03-02",
                                "guest",
                                guest))
                .get("reservation_id");
    }
}
