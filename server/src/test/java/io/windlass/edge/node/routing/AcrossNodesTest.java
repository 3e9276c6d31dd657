package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.binary.TransferResult;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.wallet.Purse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Money between two partitions on three nodes; T numbers name the ledger's protocol tests. */
class AcrossNodesTest {
    private static final String TRANSFERS = "/v1/transfers";
    private static final String FIRST = Slots.idIn(0, 0, 2);
    private static final String SECOND = Slots.idIn(0, 1, 2);

    @TempDir
    private Path directory;

    private JoinedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new JoinedCluster(directory, 2);
        for (String id : List.of(FIRST, SECOND)) {
            at("a").put("/v1/accounts/" + id, "{\"currency\":\"USD\",\"overdraft_limit\":\"99\"}")
                    .expect(201);
        }
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    /** T28. */
    @Test
    void anAnswerThatAProxyNeverGetsIsFoundByAPollAndByARetry() {
        upgrade();
        String body = Bodies.transfer(FIRST, SECOND, "4.00", "t");
        cluster.peers.muffle("a");
        CompletableFuture<Got> lost = at("b").startPost(TRANSFERS, body);
        Await.until(() -> cluster.peers.muffled() == 1);

        Got polled = find("c").has("/status", "SUCCEEDED");
        cluster.group(1).lead("c");
        Got retried = at("c").post(TRANSFERS, body).expect(200);

        assertTrue(retried.isReplay());
        retried.has("/position", polled.at("/position"));
        assertEquals(retried.body(), lost.join().body());
        account(SECOND).has("/posted", "4.00");
    }

    /** T35: the receiver is cut off, then its answers are unreadable, and the sender goes on. */
    @Test
    void aStuckTransferIsListedAndRetriedUntilItEnds() {
        upgrade();
        cluster.group(2).lead("c");
        cluster.peers.cut("c");
        begin();
        at("a").get("/v1/audit/in-transit").has("/total", "1").has("/rows/0/to_partition", "2");

        cluster.peers.garble("b", true);
        cluster.group(2).lead("b");
        int before = cluster.peers.calls();
        Await.until(() -> cluster.peers.calls() > before + 1);
        cluster.peers.garble("b", false);

        Await.until(() -> find("a").at("/status").equals("SUCCEEDED"));
        at("a").get("/v1/audit/in-transit").has("/total", "0");
        account(SECOND).has("/posted", "4.00");
    }

    @Test
    void aNodeThatHasNotSeenAStripedAccountCatchesUpAndRepeatsNothing() {
        upgrade();
        cluster.group(1).delay("b");
        cluster.group(2).delay("b");
        at("c").put("/v1/accounts/bank", Bodies.account("external")).expect(201).has("/stripes", "2");
        String away = Slots.partitionIndex(Slots.of(0, "bank"), 2) == 0 ? SECOND : FIRST;
        String body = Bodies.transfer("bank", away, "4.00", "t");
        Got first = at("c").post(TRANSFERS, body).expect(200);

        CompletableFuture<Got> again = at("b").startPost(TRANSFERS, body);
        Await.until(() -> cluster.group(2).isAsking("b"));
        cluster.group(1).catchUp("b");
        cluster.group(2).catchUp("b");

        assertEquals(first.body(), again.join().body());
        account("bank").has("/posted", "-4.00");
        at("b").post("/v1/accounts/bank/freeze", "{\"direction\":\"both\"}")
                .has("/state", "FROZEN")
                .has("/posted", "-4.00");
    }

    @Test
    void framesBatchesAndSingleRequestsAgreeOnThePartitionOfAStripe() throws IOException {
        upgrade();
        at("b").put("/v1/accounts/bank", Bodies.account("external")).expect(201);
        at("b").put("/v1/accounts/fees", Bodies.account("system")).expect(201);
        List<String> receivers = List.of(FIRST, SECOND, "fees");
        try (Purse purse = Purse.of(cluster.node("b").binaryPort(), "")) {
            for (int id = 0; id < 18; id++) {
                String to = receivers.get(id % 3);
                Purse.Result result = purse.transfer(List.of(new Purse.Order(id, "bank", to, 100)))
                        .get(0);
                String body = Bodies.transfer("bank", to, "1.00", new UUID(1, id).toString());

                assertEquals(0, result.code());
                assertEquals(to.equals("fees") ? 0 : TransferResult.TO_KNOWN, result.flags());
                assertTrue(at("b").post(TRANSFERS, body).expect(200).isReplay());
                at("b").post(TRANSFERS + "/batch", "{\"transfers\":[" + body + "]}")
                        .has("/results/0/status", "SUCCEEDED");
            }
        }
        account("bank").has("/posted", "-18.00");
    }

    private void upgrade() {
        cluster.node("a").raiseFormat(1);
        cluster.node("a").raiseFormat(2);
    }

    private void begin() {
        at("a").post(TRANSFERS, Bodies.transfer(FIRST, SECOND, "4.00", "t").replace("}", ",\"wait\":\"decided\"}"))
                .expect(202);
    }

    private Got find(String node) {
        return at(node).get(TRANSFERS + "/t?consistency=strong&from_account=" + FIRST);
    }

    private Got account(String id) {
        return at("c").get("/v1/accounts/" + id + "?consistency=strong").expect(200);
    }

    private Client at(String node) {
        return cluster.node(node).client();
    }
}
