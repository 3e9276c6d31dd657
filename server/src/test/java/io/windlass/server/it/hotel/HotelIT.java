package io.windlass.server.it.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.WallClock;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reservations of a node that is killed, as its guests see them. */
class HotelIT {
    private static final List<String> GUESTS = List.of("ann", "bob", "cid", "dan", "eve", "fay");
    private static final int RESERVATIONS = 30;
    private static final int CROWD = 60;
    private static final int ROOMS = 22;

    private final WallClock clock = WallClock.onAnOrdinaryDay();

    @TempDir
    private Path data;

    @Test
    @Tag("full")
    void reservationsAndMoneyAgreeWhenTheNodeIsKilled() throws IOException {
        List<String> payments = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        try (RunningServer server = launch().asProcess().startReady()) {
            // given guests of several partitions who pay
            Client http = server.client();
            open(http);
            for (int i = 0; i < RESERVATIONS; i++) {
                String id = draft(http, "2030-03-0" + (1 + i % 3), "k-" + i).at("/reservation_id");
                String guest = GUESTS.get(i % GUESTS.size());
                ids.add(id);
                payments.add("{\"reservation_id\":\"" + id + "\",\"account_id\":\"" + guest + "\"}");
            }
            List<CompletableFuture<Got>> answers = payments.stream()
                    .map(body -> http.startPost("/v1/reservations", body))
                    .toList();
            answers.get(0).join();
            // when the process is killed between paying and answering
            server.kill();
        }
        try (RunningServer server = launch().asProcess().startReady()) {
            // then every click has one outcome, and so has the key of a draft
            Client http = server.client();
            assertEquals(ids.get(0), draft(http, "2030-03-01", "k-0").at("/reservation_id"));
            payments.forEach(body -> settled(http, "/v1/reservations", body, "PAID"));
            assertEquals(new BigDecimal("3000.00"), balance(http, "hotel:h1"));
            http.post(
                            "/v1/transfers/" + ids.get(0) + "-1/reverse",
                            "{\"from_account\":\"ann\",\"transaction_id\":\"r\"}")
                    .problem(400, "invalid-field", "not-executed", "never");
            // when it is killed among cancellations
            List<CompletableFuture<Got>> answers =
                    ids.stream().map(id -> http.startPost(cancel(id), "{}")).toList();
            answers.get(0).join();
            server.kill();
        }
        try (RunningServer server = launch().startReady()) {
            // then everybody has all the money again
            Client http = server.client();
            ids.forEach(id -> settled(http, cancel(id), "{}", "CANCELLED"));
            assertEquals(new BigDecimal("0.00"), balance(http, "hotel:h1"));
            GUESTS.forEach(one -> assertEquals(new BigDecimal("900.00"), balance(http, one)));
            http.get("/v1/audit/trial-balance").expect(200).has("/balanced", "true");
            assertEquals(0, server.terminate(), server::stderr);
        }
    }

    @Test
    void accountsAreOpenWhenTheirHotelOrSellerIsConfirmed() throws IOException {
        try (RunningServer server = launch().startReady()) {
            Client http = server.client();
            String body = "{\"name\":\"Harbour\",\"currency\":\"USD\"}";
            for (int i = 0; i < RESERVATIONS; i++) {
                http.put("/v1/hotels/h" + i, body).expect(201);
                http.get("/v1/accounts/hotel:h" + i).expect(200);
                http.put("/v1/sellers/s" + i, body).expect(201);
                http.get("/v1/accounts/payments:payable:s" + i).expect(200);
            }
        }
    }

    @Test
    void aCrowdGetsAsManyRoomsAsAreSoldAndPaysEachOnce() throws IOException {
        try (RunningServer server = launch().startReady()) {
            Client http = server.client();
            open(http);
            List<CompletableFuture<Got>> answers = new ArrayList<>();
            for (int i = 0; i < CROWD; i++) {
                answers.add(http.startPost("/v1/reservations/draft", stay("2030-04-01")));
            }
            long sold =
                    answers.stream().filter(one -> one.join().status() == 201).count();
            assertEquals(ROOMS, sold);
            draft(http, "2030-04-01", "late").problem(422, "sold-out", "not-executed", "later");

            String id = draft(http, "2030-04-05", "once").at("/reservation_id");
            String pay = "{\"reservation_id\":\"" + id + "\",\"account_id\":\"ann\"}";
            answers.replaceAll(any -> http.startPost("/v1/reservations", pay));
            List<Integer> statuses = answers.stream()
                    .map(one -> one.join().status())
                    .filter(status -> status != 200)
                    .toList();
            assertEquals(List.of(201), statuses);
        }
    }

    @Test
    void aRefusedRefundCountsInTheMeterOfStuckMoney() throws IOException {
        try (RunningServer server = launch().startReady()) {
            Client http = server.client();
            open(http);
            String id = draft(http, "2030-04-05", "once").at("/reservation_id");
            settled(http, "/v1/reservations", "{\"reservation_id\":\"" + id + "\",\"account_id\":\"ann\"}", "PAID");
            http.post("/v1/accounts/ann/freeze", "{\"direction\":\"both\"}").expect(200);
            http.post(cancel(id), "{}");

            Await.until(() -> http.get("/metrics").body().contains("windlass_payments_stuck{kind=\"reservations\"} 1"));
        }
    }

    private Launch launch() {
        return Launch.on(data).at(clock).with("groups.money.partitions=3").with("log.segment.bytes=1048576");
    }

    private static void open(Client http) {
        http.put("/v1/hotels/h1", "{\"name\":\"Harbour\",\"currency\":\"USD\"}").expect(201);
        http.put("/v1/hotels/h1/room-types/double", "{\"name\":\"Double\",\"rooms\":20,\"guests\":2,\"rate\":\"100\"}")
                .expect(201);
        http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
        for (String guest : GUESTS) {
            http.put("/v1/accounts/" + guest, Bodies.account("customer")).expect(201);
            http.post("/v1/transfers", Bodies.transfer("bank", guest, "900.00", "to-" + guest))
                    .expect(200);
        }
    }

    private static Got draft(Client http, String date, String key) {
        String body = stay(date);
        return http.post(
                "/v1/reservations/draft",
                body.substring(0, body.length() - 1) + ",\"idempotency_key\":\"" + key + "\"}");
    }

    private static String stay(String date) {
        return "{\"hotel_id\":\"h1\",\"room_type\":\"double\",\"check_in\":\""
                + date
                + "\",\"check_out\":\""
                + date.substring(0, 9)
                + (date.charAt(9) - '0' + 1)
                + "\",\"guest\":{\"name\":\"Ann Lee\"}}";
    }

    private static String cancel(String id) {
        return "/v1/reservations/" + id + "/cancel";
    }

    /** Sends a request again until its outcome is there. */
    private static void settled(Client http, String path, String body, String status) {
        Got got = Await.until(() -> http.post(path, body), answer -> answer.status() != 202);
        assertTrue(got.status() == 200 || got.status() == 201, got.body());
        got.has("/status", status);
    }

    private static BigDecimal balance(Client http, String account) {
        return new BigDecimal(http.get("/v1/accounts/" + account).expect(200).at("/posted"));
    }
}
