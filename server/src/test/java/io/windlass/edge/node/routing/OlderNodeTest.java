package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.fail;

import io.windlass.kernel.format.FormatFeature;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster in the middle of an upgrade, in which one node reads the first format only. */
class OlderNodeTest {
    private static final String HOOK = "{\"url\":\"https://shop.example/\",\"events\":[\"a.b\"]}";
    private static final String NAMED = "{\"name\":\"Quay\",\"currency\":\"USD\"";
    private static final List<Function<Client, Got>> NEW_SYSTEMS = List.of(
            http -> http.put("/v1/webhooks/w1", HOOK),
            http -> http.put("/v1/sellers/s1", NAMED + "}"),
            http -> http.put("/v1/hotels/h1", NAMED + ",\"time_zone\":\"UTC\"}"));

    @TempDir
    private Path directory;

    private JoinedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new JoinedCluster(directory, 1);
        cluster.peers.readableFormat = 1;
        at("a").put("/v1/accounts/bank", Bodies.account("external")).expect(201);
        at("b").put("/v1/accounts/ann", Bodies.account("customer")).expect(201);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void aGroupThatTheOlderNodeLacksIsNotCreated() {
        cluster.node("a").service.whenMissing(group -> fail("creates the group " + group));
        assertTooNew(at("a").put("/v1/topics/orders", "{}"));
    }

    @Test
    void aCommandThatAnOlderLeaderDoesNotKnowIsRefusedWithTheCause() {
        cluster.peers.areCommandsUnknown = true;
        NEW_SYSTEMS.forEach(request -> assertTooNew(request.apply(at("b"))));
    }

    private Client at(String node) {
        return cluster.node(node).client();
    }

    private static void assertTooNew(Got answer) {
        answer.expect(503).has("/outcome", "not-executed").has("/detail", FormatFeature.TOO_NEW.detail());
    }
}
