package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.endpoint.Slots;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four partitions give the answers of one, while money is on its way between them. */
class InFlightIT {
    private static final String A = Slots.idIn(0, 0, 4);
    private static final String B = Slots.idIn(0, 1, 4);
    private static final String C = Slots.idIn(0, 2, 4);
    private static final String FROZEN = Slots.idIn(0, 3, 4);
    private static final List<String> ALL = List.of(A, B, C, FROZEN);

    @Test
    void aPassingStateGivesNoLastingAnswer(@TempDir Path data) throws IOException {
        try (RunningServer server =
                        Launch.on(data).with("groups.money.partitions=4").startReady();
                Purse purse = Purse.of(server)) {
            Client http = server.client();
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            ALL.forEach(id ->
                    http.put("/v1/accounts/" + id, Bodies.account("customer")).expect(201));
            http.post("/v1/accounts/" + FROZEN + "/freeze", "{\"direction\":\"both\"}")
                    .expect(200);
            http.post("/v1/transfers", Bodies.transfer("bank", A, "11.00", "fund"))
                    .expect(200);
            http.post("/v1/holds", Bodies.transfer(A, C, "1.00", "h")).expect(201);

            // The third would fit at once, and the open hold must not keep it waiting.
            List<Purse.Result> results = purse.transfer(List.of(
                    new Purse.Order(1, A, FROZEN, 900),
                    new Purse.Order(2, A, B, 1_000),
                    new Purse.Order(3, A, C, 100)));
            assertEquals(
                    List.of(1030, 0, 1032),
                    results.stream().map(Purse.Result::code).toList());

            List<Purse.Result> circle = purse.transfer(List.of(
                    new Purse.Order(4, B, C, 1_000),
                    new Purse.Order(5, C, A, 1_000),
                    new Purse.Order(6, A, B, 1_000),
                    new Purse.Order(7, C, B, 1)));
            assertEquals(
                    List.of(0, 0, 0, 1032),
                    circle.stream().map(Purse.Result::code).toList());

            aChainIsPaid(http);
            aRecordedRefusalSaysSo(http);
            noTransferSlipsPastIfVersion(http);
            sharesAreCheckedAndSweptOnce(http);
            aDatedBatchKeepsItsOrder(http);
            noCreditOvertakesAWaitingPayment(http);
            retriesFinishALongChainOfUnawaitedCredits(http);
        }
    }

    private static void retriesFinishALongChainOfUnawaitedCredits(Client http) {
        String relay = B + ":relay";
        http.put("/v1/accounts/" + relay, "{\"currency\":\"USD\",\"affinity\":true}")
                .expect(201);
        http.post("/v1/transfers", Bodies.transfer("bank", A, "150", "stock")).expect(200);
        String batch = IntStream.range(0, 150)
                .mapToObj(i -> Bodies.transfer(A, relay, "1", "in" + i)
                                .replace(
                                        "}",
                                        ",\"wait\":\"decided\",\"strategy\":\"" + (i % 2 == 0 ? "saga" : "tcc")
                                                + "\"},")
                        + Bodies.transfer(relay, "bank", "1", "out" + i))
                .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
        int paid = 0;
        while (paid < 300) {
            String answer = http.post("/v1/transfers/batch", batch).body();
            int before = paid;
            paid = answer.split("SUCCEEDED", -1).length - 1;
            assertTrue(paid > before && !answer.contains("insufficient-funds") && !answer.contains("PENDING"), answer);
        }
        http.get("/v1/accounts/" + relay).has("/posted", "0.00");
    }

    /** The first item puts money in flight, so that the third waits to learn what the payer's held money is. */
    private static void noCreditOvertakesAWaitingPayment(Client http) {
        String holder = A + ":holder";
        String other = A + ":other";
        for (String id : List.of(holder, other)) {
            http.put("/v1/accounts/" + id, "{\"currency\":\"USD\",\"affinity\":true}")
                    .expect(201);
            http.post("/v1/transfers", Bodies.transfer("bank", id, "30", "in-" + id))
                    .expect(200);
        }
        http.post("/v1/holds", Bodies.transfer(holder, "bank", "20", "open")).expect(201);
        String items = String.join(
                ",",
                Bodies.transfer(other, B, "1", "w0"),
                Bodies.transfer(holder, "bank", "5", "w1"),
                Bodies.transfer(holder, "bank", "10", "w2"),
                Bodies.transfer("bank", holder, "5", "w3"),
                Bodies.transfer(holder, "bank", "7", "w4"));
        http.post("/v1/transfers/batch", "{\"transfers\":[" + items + "]}")
                .has("/results/2/code", "insufficient-funds")
                .has("/results/4/status", "SUCCEEDED");
    }

    private static void aDatedBatchKeepsItsOrder(Client http) {
        String buyer = B + ":buyer";
        http.put("/v1/accounts/" + buyer, "{\"currency\":\"USD\",\"affinity\":true}")
                .expect(201);
        String items = String.join(
                        ",",
                        Bodies.transfer("bank", A, "10", "d0"),
                        Bodies.transfer(A, buyer, "5", "d1"),
                        Bodies.transfer(buyer, C, "10", "d2"),
                        Bodies.transfer(A, buyer, "5", "d3"),
                        Bodies.transfer(buyer, C, "7", "d4"))
                .replace("}", ",\"value_date\":\"2026-03-01\"}");
        http.post("/v1/transfers/dated-batch", "{\"transfers\":[" + items + "]}")
                .has("/results/2/code", "insufficient-funds")
                .has("/results/4/status", "SUCCEEDED");
        http.get("/v1/transfers/d0?from_account=bank").has("/value_date", "2026-03-01");
        http.get("/v1/transfers/d4?from_account=" + buyer).has("/value_date", "2026-03-01");
    }

    private static void sharesAreCheckedAndSweptOnce(Client http) {
        http.put("/v1/accounts/fees", Bodies.account("system")).expect(201);
        String leg = "{\"from_account\":\"%s\",\"to_account\":\"fees\",\"currency\":\"USD\",%s}";
        String group = "{\"transaction_id\":\"split\",\"amount\":\"2\",\"legs\":["
                + leg.formatted(A, "\"percent\":\"60\"") + ",%s]}";
        for (String wrong : List.of(
                "\"percent\":\"41\"", "\"amount\":\"0.79\"", "\"rest\":false", "\"rest\":true,\"percent\":\"40\"")) {
            http.post("/v1/transfers/group", group.formatted(leg.formatted(B, wrong)))
                    .expect(400);
        }
        http.post("/v1/transfers/group", group.formatted(leg.formatted(B, "\"rest\":true")))
                .expect(200);
        String sweep = "{\"transaction_id\":\"%1$s\",\"from_account\":\"fees\","
                + "\"to_account\":\"%1$s\",\"currency\":\"USD\"}";
        List<CompletableFuture<Got>> sweeps = Stream.of(A, B, C)
                .map(to -> http.startPost("/v1/transfers/sweep", sweep.formatted(to)))
                .toList();
        assertEquals(
                List.of(200, 422, 422),
                sweeps.stream().map(one -> one.join().status()).sorted().toList());
        http.get("/v1/accounts/fees").has("/posted", "0.00");
    }

    private static void aChainIsPaid(Client http) {
        String chain = String.join(
                ",",
                Bodies.transfer(B, FROZEN, "10", "1"),
                Bodies.transfer(B, C, "10", "2"),
                Bodies.transfer(C, A, "10", "3"),
                Bodies.transfer(A, "bank", "10", "4"),
                Bodies.transfer(C, B, "1", "5"));
        http.post("/v1/transfers/batch", "{\"transfers\":[" + chain + "]}")
                .has("/results/3/status", "SUCCEEDED")
                .has("/results/4/code", "insufficient-funds");
    }

    private static void aRecordedRefusalSaysSo(Client http) {
        String capture = "{\"from_account\":\"" + A + "\",\"transaction_id\":\"%s\"}";
        http.post("/v1/holds/h/capture", capture.formatted("c")).expect(200);
        http.get("/v1/accounts/" + C).has("/posted", "1.00");
        http.post("/v1/holds/h/capture", capture.formatted("d")).has("/outcome", "not-executed");
        String leg = "{\"op\":\"capture\",\"hold_id\":\"h\",\"from_account\":\"" + A + "\"}";
        http.post("/v1/transfers/group", "{\"transaction_id\":\"g\",\"legs\":[" + leg + "," + leg + "]}")
                .problem(409, "hold-already-captured", "rejected", "never");
    }

    private static void noTransferSlipsPastIfVersion(Client http) {
        for (int i = 0; i < 15; i++) {
            long version = Long.parseLong(http.get("/v1/accounts/bank").at("/version"));
            CompletableFuture<Got> change = http.startPost(
                    "/v1/accounts/bank/metadata",
                    "{\"metadata\":{\"n\":\"%d\"},\"if_version\":%d}".formatted(i, version));
            http.post("/v1/transfers", Bodies.transfer("bank", ALL.get(i % 3), "1", "t-" + i))
                    .expect(200);
            Got changed = change.join();
            if (changed.status() == 200) {
                changed.has("/version", Long.toString(version + 1));
            } else {
                changed.has("/code", "version-mismatch");
            }
        }
    }
}
