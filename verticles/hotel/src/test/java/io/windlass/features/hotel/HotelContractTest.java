package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.ScriptedRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.Event;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HotelContractTest {
    private static final String OPENING = "(?<=PUT ).*(hotel_id|room_type).";
    private static final List<String> CHOICES = List.of(
            "/v1/(hotels|users).*",
            OPENING + "|/v1/reservations(/draft|/[^/]*|.*/cancel)?",
            OPENING + "|(?<=PUT ).*taxes" + "|.*/(draft|change|change/simulate|availability|refund)");
    private static final String PAID_EVENTS =
            "(Confirmed|Restored) hotel|.*Settled|.*Refund.*|Card.*" + "|ChangePaying|CancelledInParts|AttendanceNoted";
    private static final String PAID_ANSWERS =
            ".*(_status|/stuck|movements|pending_change|/check-|/no-show|/refund PENDING).*"
                    + "|.*/change( PENDING|.*(payment_id|checkout_url))";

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

    /**
     * Among all endpoints a draft seldom finds its hotel, so runs have a choice of them. What needs
     * a paid stay is met in the tests that have a wallet and payments.
     */
    @Tag("release")
    @Test
    void runsMeetAllThatNeedsNoMoney() {
        Set<String> events = new TreeSet<>();
        feature.events().forEach(type -> events.add(type.name()));
        events.removeIf(name -> name.matches(PAID_EVENTS));
        eventsOfPaidStays().forEach(event -> events.remove(event.getClass().getSimpleName()));
        Set<String> answers = FeatureContract.answersNotMet(feature, 0, 0, name -> name.matches(PAID_ANSWERS));
        answers.removeAll(answersOfTaxedStays());
        House house = House.with(1, "100", "ann");
        String id = house.draft("2027-03-01", "2027-03-02");
        house.pay(id, "ann");
        answers.remove("POST /v1/reservations " + house.pay(id, "ann").split(" ", 2)[0]);
        List.of("cancel", "erase-guest")
                .forEach(action -> answers.remove(
                        House.ACTION + action + " " + house.act(id, action).split(" ", 2)[0]));
        // The list that a removal answers with is empty, so its items have no members to meet.
        answers.removeIf(name -> name.startsWith("DELETE /v1/hotels/{hotel_id}/taxes taxes "));
        for (int seed = 1; seed <= 90 && !(events.isEmpty() && answers.isEmpty()); seed++) {
            String chosen = CHOICES.get(seed % CHOICES.size());
            events.removeAll(FeatureContract.eventsMet(feature, chosen, seed, 900));
            answers.removeAll(FeatureContract.answersMet(feature, chosen, seed, 900));
        }
        assertEquals(Set.of(), events);
        assertEquals(Set.of(), answers);
    }

    /** The events of stays in both formats. */
    static List<Event<?>> eventsOfPaidStays() {
        Inn inn = new Inn(0);
        for (int format = 3; format <= 4; format++) {
            inn.client.format = format;
            inn.draft(5, 6, 1);
            inn.act("change", "change_id", "a" + format, "rooms", 2L);
            inn.pay("account_id", "ann");
            inn.act("cancel");
            inn.draft(0, 1, 1);
            inn.pay("return_url", Inn.URL);
            inn.charge(inn.id + "-1");
        }
        inn.act("change", "change_id", "b", "rooms", 2L, "account_id", "ann");
        inn.act("check-in");
        inn.act("check-out");
        inn.client.node.pass(Duration.ZERO);
        inn.simulate(inn.id + "-1", "refunds_fail");
        inn.act("cancel", "by", "hotel");
        inn.act("refund");
        inn.act("erase-guest");
        inn.draft(5, 6, 1, "user", "ann");
        return inn.client.node.log;
    }

    private Set<String> answersOfTaxedStays() {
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
        return run.answersMet();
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
