package io.windlass.server.it.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.Splits;
import io.windlass.server.it.harness.WallClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Splits money under stays in every state, whose hotels, accounts and payments then part. */
class SplitStaysIT {
    /** One in each quarter of the slots. */
    private static final List<String> HOTELS = List.of("h1", "h4", "harbour", "park");

    private static final String NIGHT = "2030-03-01";

    private final WallClock clock = WallClock.onAnOrdinaryDay();

    @TempDir
    private Path data;

    private Client http;

    /** The four rooms of a hotel: paid from its guest's account, paid by card, on the checkout page, and a draft. */
    private record Stays(String hotel, String byAccount, String byCard, String onPage, String draft) {
        List<String> all() {
            return List.of(byAccount, byCard, onPage, draft);
        }
    }

    @Test
    void staysGoOnThroughTwoSplits() throws IOException {
        play(1);
    }

    @Test
    @Tag("release")
    void staysGoOnInAGroupThatWasFoundedWithThreePartitions() throws IOException {
        play(3);
    }

    private void play(int founded) throws IOException {
        try (RunningServer server = Launch.on(data)
                .at(clock)
                .with("groups.money.partitions=" + founded)
                .with("log.segment.bytes=1048576")
                .with("systems=wallet,payment,hotel")
                .startReady()) {
            http = server.client();
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            List<Stays> stays = HOTELS.stream().map(this::fill).toList();

            charge(stays.stream().map(Stays::byCard).toList());

            split(stays, 2 * founded);
            charge(stays.stream().map(Stays::onPage).toList());
            stays.forEach(one ->
                    assertEquals("PAID", pay(one.draft, account(one.hotel)).at("/status")));
            split(stays, 4 * founded);
            assertTrue(server.stderr().contains("partition 8002 replayed 0 frames"), "a child inherits its rows");

            stays.forEach(this::reverseAndUndo);
            refusedRefundsAreOnTheListOfPayments(stays);
            stays.forEach(this::cancel);
            http.get("/v1/sellers/hotel:h1/balance").expect(200).has("/pending", "0.00");
            Await.until(() -> http.get("/v1/audit/in-transit").at("/total").equals("0"));
            http.get("/v1/audit/payments").expect(200).has("/mismatches", "0");
            http.get("/v1/audit/trial-balance").expect(200).has("/balanced", "true");
            assertEquals(0, server.terminate(), server::stderr);
        }
    }

    private Stays fill(String hotel) {
        http.put("/v1/hotels/" + hotel, "{\"name\":\"Inn\",\"currency\":\"USD\"}")
                .expect(201);
        http.put(
                        "/v1/hotels/" + hotel + "/room-types/double",
                        "{\"name\":\"D\",\"rooms\":4,\"guests\":2,\"rate\":\"100\"}")
                .expect(201);
        http.put("/v1/accounts/guest-" + hotel, Bodies.account("customer")).expect(201);
        http.post("/v1/transfers", Bodies.transfer("bank", "guest-" + hotel, "900.00", hotel))
                .expect(200);
        List<String> ids = IntStream.range(0, 4)
                .mapToObj(i -> draft(hotel, "k" + i).expect(201).at("/reservation_id"))
                .toList();
        Stays stays = new Stays(hotel, ids.get(0), ids.get(1), ids.get(2), ids.get(3));
        pay(stays.byAccount, account(hotel));
        for (String id : List.of(stays.byCard, stays.onPage)) {
            http.post("/v1/reservations", "{\"reservation_id\":\"" + id + "\",\"return_url\":\"http://127.0.0.1/\"}")
                    .expect(202);
        }
        return stays;
    }

    private void split(List<Stays> stays, int count) {
        List<String> before = answers(stays);
        Splits.split(http, "money", count);
        assertIterableEquals(before, answers(stays));
    }

    /** Reads without their position, and repeated requests whole. */
    private List<String> answers(List<Stays> stays) {
        List<String> paths = new ArrayList<>(List.of(
                "hotels",
                "reservations",
                "reservations?email=ann@example.org",
                "reservations/stuck",
                "arrivals",
                "payments",
                "payments/stuck",
                "sellers"));
        List<String> answers = new ArrayList<>();
        for (Stays one : stays) {
            one.all().forEach(id -> paths.add("reservations/" + id));
            paths.add("hotels/" + one.hotel + "/reservations?date=" + NIGHT);
            paths.add("sellers/hotel:" + one.hotel + "/balance");
            answers.add(draft(one.hotel, "k0").body());
            answers.add(pay(one.byAccount, account(one.hotel)).body());
            draft(one.hotel, "k4").expect(422).has("/code", "sold-out");
        }
        paths.forEach(path ->
                answers.add(http.get("/v1/" + path).expect(200).body().replaceAll("\"position\":\"[0-9:]+\"", "")));
        return answers;
    }

    private void refusedRefundsAreOnTheListOfPayments(List<Stays> stays) {
        for (Stays one : stays) {
            http.post("/v1/accounts/" + account(one.hotel) + "/freeze", "{\"direction\":\"credit\"}")
                    .expect(200);
            http.post("/v1/reservations/" + one.byAccount + "/cancel", "{}");
        }
        List<String> ids = stays.stream().map(Stays::byAccount).sorted().toList();
        Await.until(() -> http.get("/v1/payments/stuck").json().findValuesAsText("reservation_id"), ids::equals);
        http.get("/v1/payments/stuck?limit=1&cursor=" + ids.get(0))
                .has("/reservations/0/reservation_id", ids.get(1))
                .has("/reservations/0/balance", "-100.00")
                .has("/reservations/0/overdue", "refund")
                .has("/reservations/1/overdue", "");
        for (Stays one : stays) {
            http.post("/v1/accounts/" + account(one.hotel) + "/unfreeze", "").expect(200);
        }
    }

    private void reverseAndUndo(Stays stays) {
        String body = "{\"from_account\":\"%s\",\"transaction_id\":\"%s\",\"amount\":\"40.00\"}";
        String stay = "/v1/reservations/" + stays.byAccount;
        http.post("/v1/transfers/" + stays.byAccount + "-1/reverse", body.formatted(account(stays.hotel), "sorry"));
        Await.until(() -> http.get(stay).at("/credits/0/amount").equals("40.00"));
        http.post("/v1/transfers/sorry/reverse", body.formatted("hotel:" + stays.hotel, "undo"));
        Await.until(() -> http.get(stay).at("/credits/0/amount").isEmpty());
    }

    private void cancel(Stays stays) {
        for (String id : stays.all()) {
            Await.until(() -> http.post("/v1/reservations/" + id + "/cancel", "{}"), got -> got.status() != 202)
                    .has("/refund", "100.00");
            Await.until(() ->
                    http.get("/v1/reservations/" + id).at("/refund_status").equals("SUCCEEDED"));
        }
        for (String id : List.of(stays.byCard, stays.onPage)) {
            http.get("/v1/payments/" + id + "-1").expect(200).has("/refunded", "100.00");
        }
        http.get("/v1/accounts/guest-" + stays.hotel).has("/posted", "900.00");
        http.get("/v1/accounts/hotel:" + stays.hotel).has("/posted", "0.00");
        draft(stays.hotel, "k5").expect(201);
    }

    private Got draft(String hotel, String key) {
        String body = """
                {"hotel_id":"%s","room_type":"double","check_in":"%s","check_out":"2030-03-02",
                 "guest":{"name":"Ann Lee","email":"ann@example.org"},"idempotency_key":"%s"}""";
        return http.post("/v1/reservations/draft", body.formatted(hotel, NIGHT, hotel + key));
    }

    private static String account(String hotel) {
        return "guest-" + hotel;
    }

    private Got pay(String id, String account) {
        String body = "{\"reservation_id\":\"" + id + "\",\"account_id\":\"" + account + "\"}";
        return Await.until(() -> http.post("/v1/reservations", body), got -> got.status() != 202);
    }

    private void charge(List<String> ids) {
        ids.forEach(id -> http.post("/sandbox/payments/" + id + "-1/pay", "{\"card\":\"pays\"}")
                .expect(200));
        ids.forEach(id -> Await.until(
                () -> http.get("/v1/reservations/" + id).at("/status").equals("PAID")));
    }
}
