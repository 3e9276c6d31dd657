package io.windlass.edge.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.RawClient;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.KeySecret;
import io.windlass.edge.access.Quota;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.endpoint.SampleGrants;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GuardedHandlerTest {
    private static final String HAND_OVER = "POST /v1/cluster/handover";
    private static final String DIGEST = "GET /v1/audit/digest?partition=1";

    private final KeySecret operator = KeySecret.draw(new Random(1));
    private final KeySecret reader = KeySecret.draw(new Random(2));
    private final ServerFixture server = new ServerFixture(
            HttpSettings.of("127.0.0.1", 0),
            new Callers(
                    List.of(
                            operator.key("0", "operate", SampleGrants.SYSTEMS).orElseThrow(),
                            reader.key("0", "read", SampleGrants.SYSTEMS).orElseThrow()),
                    () -> Quota.UNLIMITED));

    @AfterEach
    void stop() {
        server.close();
        assertEquals(List.of(), server.complaints());
    }

    @Test
    void onlyOperatorsHaveANodeHandOver() throws Exception {
        assertEquals(401, send(HAND_OVER, "").status());
        assertEquals(403, send(HAND_OVER, key(reader)).status());
        RawClient.Response done = send(HAND_OVER, key(operator));
        assertEquals(200, done.status());
        assertEquals("{\"leader\":\"2\"}", done.body());
    }

    @Test
    void onlyOperatorsRebalanceAndAMisspelledDryRunMovesNothing() throws Exception {
        String rebalance = "POST /v1/cluster/rebalance";
        assertEquals(200, send("GET /v1/cluster", key(reader)).status());
        assertEquals(403, send(rebalance, key(reader)).status());
        assertEquals("{\"dry\":false}", send(rebalance, key(operator)).body());
        assertEquals(
                "{\"dry\":true}",
                send(rebalance + "?dry_run=true", key(operator)).body());
        assertEquals(400, send(rebalance + "?dry-run=true", key(operator)).status());
        assertEquals(400, send(rebalance + "?dry_run=1", key(operator)).status());
    }

    @Test
    void onlyOperatorsRemoveANode() throws Exception {
        String remove = "POST /v1/cluster/remove?node=3";
        assertEquals(403, send(remove, key(reader)).status());
        assertEquals("{\"node\":\"3\"}", send(remove, key(operator)).body());
    }

    @Test
    void onlyOperatorsRaiseTheFormatAndNotBeforeAllNodesAreThere() throws Exception {
        String raise = "POST /v1/cluster/format";
        assertEquals(403, send(raise, key(reader)).status());
        assertEquals("{\"format\":1}", send(raise, key(operator)).body());
        server.status.trouble = Optional.of(new Unavailable(Reason.STARTING, "one is missing"));
        assertEquals(503, send(raise, key(operator)).status());
    }

    @Test
    void aPageOfAnotherSiteHasNoSay() throws Exception {
        assertEquals(
                403, send(HAND_OVER, key(operator) + "Origin: http://y\r\n").status());
        assertEquals(
                200, send(HAND_OVER, key(operator) + "Origin: http://x\r\n").status());
    }

    @Test
    void whoMayReadIsToldTheDigestOfAPartition() throws Exception {
        assertEquals(403, send(DIGEST, key(operator)).status());
        assertEquals("{\"digest\":\"0f\"}", send(DIGEST, key(reader)).body());
        RawClient.Response unknown = send("GET /v1/audit/digest?partition=9", key(reader));
        assertEquals(400, unknown.status());
        assertTrue(unknown.body().contains("\"pointer\":\"/partition\""), unknown.body());
    }

    private RawClient.Response send(String target, String headers) throws IOException {
        try (RawClient client = server.connect()) {
            return client.send(target + " HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n")
                    .read();
        }
    }

    private static String key(KeySecret key) {
        return "Authorization: Bearer " + key.text() + "\r\n";
    }
}
