package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the history endpoints. */
class HistoryIT {
    private static final int TRANSFERS = 150;

    @TempDir
    private Path data;

    @Test
    void aProcessThatWasKilledTellsTheSamePast() throws IOException {
        Map<String, String> told = new LinkedHashMap<>();
        try (RunningServer server = Launch.on(data).asProcess().startReady()) {
            Client http = server.client();
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            http.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
            for (int i = 0; i < TRANSFERS; i++) {
                http.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "alice", "1.00", "t-" + i))
                        .expect(200);
                Got balance = http.get("/v1/accounts/alice/balance").expect(200);
                told.put("/v1/accounts/alice/balance?at_position=" + balance.at("/position"), balance.body());
                told.put("/v1/accounts/alice/balance?at_time=" + balance.at("/time"), balance.body());
            }
            String statement = "/v1/accounts/alice/statement?limit=1000";
            told.put(statement, http.get(statement).expect(200).body());
            told.forEach((path, body) ->
                    assertEquals(body, http.get(path).expect(200).body()));
            server.kill();
        }
        try (RunningServer server = Launch.on(data).startReady()) {
            Client http = server.client();
            told.forEach((path, body) ->
                    assertEquals(body, http.get(path).expect(200).body()));
            http.get("/v1/accounts/alice/balance?at_position=1:9999")
                    .problem(400, "unknown-position", "not-executed", "never");
            http.get("/v1/accounts/alice/balance?at_position=2:5")
                    .problem(400, "unknown-position", "not-executed", "never");
            assertTrue(http.get("/v1/accounts?prefix=al").expect(200).body().contains("alice"));
        }
    }

    @Test
    @Tag("full")
    void referencesAndRefundsAreFoundInFilesAfterAKill() throws IOException {
        try (RunningServer server = withSmallFiles().asProcess().startReady()) {
            Client http = server.client();
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            http.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
            for (int i = 0; i < 600; i++) {
                String sale = Bodies.transfer("bank", "alice", "1.00", "t-" + i)
                        .replace("}", ",\"reference\":\"o-" + i / 2 + "\"}");
                (i % 2 == 0
                                ? http.post("/v1/transfers", sale)
                                : http.post("/v1/transfers/batch", "{\"transfers\":[" + sale + "]}"))
                        .expect(200);
                refund(http, "t-" + i, "r-" + i).expect(200);
            }
            server.kill();
        }
        try (RunningServer server = withSmallFiles().startReady()) {
            Client http = server.client();
            Got found = http.get("/v1/transfers?reference=o-1").expect(200);
            assertEquals(List.of("t-2", "r-2", "t-3", "r-3"), found.json().findValuesAsText("transaction_id"));
            assertEquals("0.60", found.at("/transfers/0/reversed"));
            assertEquals("o-2", http.get("/v1/transfers?transaction_id=t-5").at("/transfers/0/reference"));
            assertEquals("0.60", http.get("/v1/transfers/t-7?from_account=bank").at("/reversed"));
            refund(http, "t-9", "again").problem(422, "reversal-exceeds-original", "rejected", "new-id");
            assertEquals("240.00", http.get("/v1/balances/sum?prefix=al").at("/sums/0/posted"));
        }
    }

    private Launch withSmallFiles() {
        return Launch.on(data).with("ids.hot=50").with("ids.sealed=100").with("snapshot.events=500");
    }

    private static Got refund(Client http, String sale, String id) {
        return http.post(
                "/v1/transfers/" + sale + "/reverse",
                "{\"from_account\":\"bank\",\"amount\":\"0.60\",\"transaction_id\":\"" + id + "\"}");
    }
}
