package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds, as clients of a node see them that is killed. */
class HoldsIT {
    private static final String HOLDS = "/v1/holds";

    @TempDir
    private Path data;

    @Test
    void aHoldOutlivesTheProcessAndEndsInTime() throws IOException {
        String capture = "{\"from_account\":\"alice\",\"transaction_id\":\"c-1\",\"amount\":\"4\"}";
        String paid;
        try (RunningServer server = Launch.on(data).asProcess().startReady()) {
            // given two holds, of which one has paid a part
            Client http = server.client();
            http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            http.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
            http.put("/v1/accounts/shop", Bodies.account("customer")).expect(201);
            http.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "alice", "25.00", "fund"))
                    .expect(200);
            http.post(HOLDS, hold("h-1", "10.00", 3_600)).expect(201).has("/remaining", "10.00");
            http.post(HOLDS, hold("h-2", "5.00", 2)).expect(201);
            paid = http.post(HOLDS + "/h-1/capture", capture).expect(200).body();
            http.get("/v1/accounts/alice").has("/held", "11.00").has("/available", "10.00");
            // when the process is killed
            server.kill();
        }
        try (RunningServer server = Launch.on(data).startReady()) {
            // then the first one is as it was
            Client http = server.client();
            Got again = http.post(HOLDS + "/h-1/capture", capture).expect(200);
            assertTrue(again.isReplay());
            assertEquals(paid, again.body());
            http.get(HOLDS + "/h-1?from_account=alice").has("/remaining", "6.00");
            // and the second one expires by itself
            Await.untilAsserted(() -> http.get("/v1/accounts/alice").has("/held", "6.00"));
            http.get(HOLDS + "/h-2?from_account=alice").has("/status", "EXPIRED");
            http.post(HOLDS + "/h-2/capture", capture).problem(409, "hold-expired", "not-executed", "never");
            http.get("/v1/audit/trial-balance").has("/balanced", "true");
        }
    }

    private static String hold(String id, String amount, int seconds) {
        return "{\"from_account\":\"alice\",\"to_account\":\"shop\",\"amount\":\""
                + amount
                + "\",\"currency\":\"USD\",\"transaction_id\":\""
                + id
                + "\",\"expires_in\":"
                + seconds
                + "}";
    }
}
