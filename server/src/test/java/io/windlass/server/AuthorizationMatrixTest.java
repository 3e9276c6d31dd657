package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.access.KeySecret;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Access;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.field.Field;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.systems.Features;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every endpoint with the keys of two tenants, on a real node. */
class AuthorizationMatrixTest {
    private static final String OWN = "1";
    private static final String OTHER = "2";
    private static final Set<Scope> ALL = EnumSet.allOf(Scope.class);

    private static final Set<Scope> WRITES = EnumSet.of(Scope.WRITE);
    private static final Set<Scope> OPERATES = EnumSet.of(Scope.OPERATE);
    private static final Set<Scope> READS = EnumSet.of(Scope.READ, Scope.WRITE);

    @TempDir
    Path directory;

    private final Map<String, KeySecret> keys = new HashMap<>();
    private final HttpClient client = HttpClient.newHttpClient();
    private LocalNode node;
    private int port;

    @BeforeEach
    void start() throws Exception {
        List<String> lines = new ArrayList<>();
        Random random = new Random(11);
        for (Set<Scope> scopes : List.of(ALL, WRITES, READS, OPERATES)) {
            for (String tenant : List.of(OWN, OTHER)) {
                KeySecret secret = KeySecret.draw(random);
                keys.put(tenant + scopes, secret);
                lines.add(secret.key(tenant, words(scopes), Systems.IN_GRANTS)
                        .orElseThrow()
                        .line());
            }
        }
        node = new LocalNode(Launch.on(directory).with("http.keys=" + String.join(",", lines)));
        port = node.client().base().getPort();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aFieldThatRaisesTheScopeIsRefusedWithoutIt() throws Exception {
        for (Endpoint<?> endpoint : Features.all().stream()
                .<Endpoint<?>>flatMap(one -> one.endpoints().stream())
                .toList()) {
            if (endpoint.access() instanceof Access.Raised raised) {
                for (Access.Condition<?> condition : raised.conditions()) {
                    Map<String, String> values = Map.of(condition.field().name(), condition.example());
                    assertEquals(403, call(endpoint, values, OWN, WRITES).status(), values::toString);
                    assertNotEquals(403, call(endpoint, values, OWN, ALL).status(), values::toString);
                    if (values.containsKey("value_date")) {
                        assertEquals(403, call(endpoint, values, OWN, OPERATES).status(), endpoint::path);
                    }
                }
            }
        }
    }

    @Test
    void accountsOfAnotherTenantAreLikeAbsentOnes() throws Exception {
        var sums = send("GET", "/v1/audit/trial-balance", "", OTHER, ALL).json().findValues("accounts");
        for (String id : List.of("alice", "bank")) {
            String path = "/v1/accounts/" + id;
            String body = "{\"currency\":\"USD\",\"kind\":\"external\"}";
            assertEquals(201, send("PUT", path, body, OWN, ALL).status());
        }
        assertEquals(200, send("GET", "/v1/accounts/alice", "", OWN, ALL).status());
        assertEquals(
                sums,
                send("GET", "/v1/audit/trial-balance", "", OTHER, ALL).json().findValues("accounts"));
        for (Feature<?> feature : Features.all()) {
            for (Endpoint<?> endpoint : feature.endpoints()) {
                // The requests of this test change the audit trail and the list of transfers.
                boolean isChanged = endpoint.method() == Endpoint.Method.GET
                        && endpoint.path().matches("/v1/(audit/actions|transfers)");
                if (!makesNew(endpoint) && !isChanged) {
                    assertEquals(
                            shape(call(endpoint, Map.of("account_id", "alice"), OTHER, ALL)),
                            shape(call(endpoint, absent(endpoint), OTHER, ALL)),
                            endpoint.path());
                }
            }
        }
        assertEquals(
                200,
                send("POST", "/v1/transfers", Bodies.transfer("bank", "alice", "1.00", "own"), OWN, ALL)
                        .status());
        assertFalse(send("GET", "/v1/transfers", "", OTHER, ALL).body().contains("\"own\""));
    }

    /** Whether the endpoint creates a resource, which a repeated request then finds. */
    private static boolean makesNew(Endpoint<?> endpoint) {
        return endpoint.verb() instanceof Verb.Single<?> single
                && single.successes().contains(Answer.Success.CREATED);
    }

    @Test
    void whoMayNotReadIsNotToldTheBalanceOfTheOtherSide() throws Exception {
        for (String id : List.of("alice", "bank")) {
            String body = "{\"currency\":\"USD\",\"kind\":\"external\"}";
            send("PUT", "/v1/accounts/" + id, body, OWN, ALL);
        }
        String transfer = "{\"from_account\":\"bank\",\"to_account\":\"alice\",\"amount\":\"1.00\","
                + "\"currency\":\"USD\",\"transaction_id\":\"t-1\"}";
        for (int sent = 0; sent < 2; sent++) {
            String told = send("POST", "/v1/transfers", transfer, OWN, WRITES).body();
            assertTrue(told.contains("\"from_balance\":\"-1.00\""), told);
            assertFalse(told.contains("to_balance"), told);
        }
        String told = send("POST", "/v1/transfers", transfer, OWN, READS).body();
        assertTrue(told.contains("\"to_balance\":\"1.00\""), told);
    }

    private Got call(Endpoint<?> endpoint, Map<String, String> values, String tenant, Set<Scope> scopes)
            throws Exception {
        String path = endpoint.path();
        StringJoiner query = new StringJoiner("&");
        StringJoiner body = new StringJoiner(",", "{", "}");
        for (Field<?> field : endpoint.fields()) {
            String value = values.getOrDefault(field.name(), field.example());
            boolean isSent = field.presence() == Field.Presence.REQUIRED || values.containsKey(field.name());
            if (field.place() == Field.Place.PATH) {
                path = path.replace("{" + field.name() + "}", value);
            } else if (isSent && field.place() == Field.Place.QUERY) {
                query.add(field.name() + "=" + value);
            } else if (isSent) {
                boolean isText = !JsonText.of(field.type().schema()).matches(".*\"(integer|boolean|object)\".*");
                body.add("\"" + field.name() + "\":" + (isText ? "\"" + value + "\"" : value));
            }
        }
        String sent = endpoint.method().hasBody() ? body.toString() : "";
        return send(endpoint.method().name(), path + "?" + query, sent, tenant, scopes);
    }

    private Got send(String method, String path, String body, String tenant, Set<Scope> scopes) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + keys.get(tenant + scopes).text())
                .build();
        return Client.send(client, request);
    }

    private static Map<String, String> absent(Endpoint<?> endpoint) {
        return Map.of(
                "account_id",
                "nobody",
                "from_account",
                "nobody",
                "to_account",
                "noone",
                "transaction_id",
                endpoint.path().endsWith("/sweep") ? "s-2" : "t-2",
                "transfer_id",
                "t-2");
    }

    /** A response without the request's own values and without log positions. */
    private static String shape(Got response) {
        String body = response.body()
                .replaceAll("alice|bank|nobody|noone", "x")
                .replaceAll("\"(position|time|signed_out_at)\":\"[^\"]*\"", "")
                .replaceAll("\\b[a-z]-[12]\\b", "t");
        return response.status() + " " + body;
    }

    private static String words(Set<Scope> scopes) {
        return scopes.stream().map(Scope::word).collect(Collectors.joining("+"));
    }
}
