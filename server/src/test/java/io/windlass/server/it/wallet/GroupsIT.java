package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfers that four partitions try before money moves, while the node is killed. */
class GroupsIT {
    private static final String GROUP = "/v1/transfers/group";
    private static final int EACH = 60;

    @TempDir
    private Path data;

    @Test
    void allOrNothingHappensWhateverIsKilled() throws IOException {
        List<String> apart;
        List<String> bodies = new ArrayList<>();
        try (RunningServer server = launch().asProcess().startReady()) {
            Client http = server.client();
            apart = open(http);
            // given a transfer that both sides try first
            String tcc = Bodies.transfer("bank", apart.get(0), "9.00", "fund").replace("}", ",\"strategy\":\"tcc\"}");
            http.post("/v1/transfers", tcc).expect(200).has("/to_balance", "9.00");
            http.get("/v1/transfers/fund/phases?from_account=bank").has("/protocol", "tcc");
            // and a group of which the last leg fails
            String broken = group("g-0", leg("bank", apart.get(1), "1.00"), leg(apart.get(2), "bank", "7"));
            http.post(GROUP, broken)
                    .problem(422, "insufficient-funds", "rejected", "new-id")
                    .has("/leg", "1");
            setsFree(http, "/v1/accounts/" + apart.get(1));
            announces(http, apart.get(1));
            capturesAcross(http, apart.get(0), apart.get(1));
            // when the node dies while others are on their way
            List<CompletableFuture<Got>> answers = new ArrayList<>();
            for (int i = 0; i < EACH; i++) {
                String one = apart.get(i % apart.size());
                String other = apart.get((i + 1) % apart.size());
                String body = group("g-" + (i + 1), leg("bank", one, "2"), leg("bank", other, "1"));
                bodies.add(body);
                answers.add(http.startPost(GROUP, body));
            }
            answers.get(EACH / 3).join();
            server.kill();
        }
        // then each of them comes to one outcome, and nothing stays reserved
        try (RunningServer server = launch().startReady()) {
            Client http = server.client();
            for (String body : bodies) {
                assertEquals(
                        http.post(GROUP, body).expect(200).body(),
                        http.post(GROUP, body).body());
            }
            Await.untilAsserted(
                    () -> http.get("/v1/audit/in-transit").expect(200).has("/total", "0"));
            http.get("/v1/audit/trial-balance").expect(200).has("/balanced", "true");
            http.get("/v1/accounts/bank").has("/posted", "-189.00").has("/held", "0.00");
        }
    }

    /**
     * Waits until an account's money is released; another partition learns of a group's end after
     * the client.
     */
    private static void setsFree(Client http, String account) {
        Await.untilAsserted(() -> http.get(account).has("/incoming", "0.00"));
        http.get(account).has("/posted", "0.00");
    }

    /** A hold for an account in another partition is seen there. */
    private static void announces(Client http, String receiver) {
        String hold = Bodies.transfer("bank", receiver, "3.00", "h-1").replace("}", ",\"expires_in\":0}");
        http.post("/v1/holds", hold).expect(201).has("/status", "HELD");
        http.get("/v1/accounts/" + receiver).has("/incoming", "3.00");
        String end = "{\"from_account\":\"bank\",\"transaction_id\":\"v-1\"}";
        http.post("/v1/holds/h-1/void", end).expect(200).has("/status", "VOIDED");
    }

    /** A group places a hold without a receiver, which then pays another partition. */
    private static void capturesAcross(Client http, String payer, String receiver) {
        String hold = "{\"op\":\"hold\",\"hold_id\":\"h-2\",\"from_account\":\"%s\",\"amount\":\"3.00\","
                + "\"currency\":\"USD\"}";
        http.post(GROUP, group("g-h", hold.formatted(payer), leg(payer, receiver, "1.00")))
                .expect(200);
        http.post(
                        "/v1/holds/h-2/capture",
                        Bodies.transfer(payer, receiver, "3.00", "c-1").replace(",\"currency\":\"USD\"", ""))
                .expect(200)
                .has("/from_balance", "5.00")
                .has("/to_balance", "4.00");
    }

    private Launch launch() {
        return Launch.on(data).with("groups.money.partitions=4").with("log.segment.bytes=1048576");
    }

    /** Opens a bank and some accounts; returns one of each partition but the bank's. */
    private static List<String> open(Client http) {
        TreeSet<String> partitions = new TreeSet<>();
        partitions.add(place(http.put("/v1/accounts/bank", Bodies.unstriped())));
        List<String> apart = new ArrayList<>();
        for (String name : List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l")) {
            Got opened = http.put("/v1/accounts/" + name, Bodies.account("customer"));
            if (partitions.add(place(opened))) {
                apart.add(name);
            }
        }
        assertEquals(3, apart.size(), () -> "all in " + partitions);
        return apart;
    }

    private static String place(Got opened) {
        return opened.expect(201).header("Windlass-Position").split(":", 2)[0];
    }

    private static String group(String id, String... legs) {
        return "{\"transaction_id\":\"" + id + "\",\"legs\":[" + String.join(",", legs) + "]}";
    }

    private static String leg(String from, String to, String amount) {
        return "{\"op\":\"transfer\",\"from_account\":\""
                + from
                + "\",\"to_account\":\""
                + to
                + "\",\"amount\":\""
                + amount
                + "\",\"currency\":\"USD\"}";
    }
}
