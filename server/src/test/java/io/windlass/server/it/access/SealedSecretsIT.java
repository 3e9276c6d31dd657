package io.windlass.server.it.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.wire.Hmac;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every secret that a node stores, with and without {@code secrets.keys}. */
class SealedSecretsIT {
    private static final String KEY = "a".repeat(32);
    private static final String NEXT_KEY = "b".repeat(32);
    private static final String LACKS = "secrets.keys lacks the key ";
    private static final String STRIPE_SECRET = "/v1/psp/stripe /webhook_secret";
    private static final String TOKEN_SECRET = "the secret of tokens";

    private final Integrations outside = new Integrations();

    @TempDir
    private Path place;

    private int uses;

    SealedSecretsIT() throws IOException {}

    @AfterEach
    void stop() {
        outside.close();
    }

    @Test
    void withAKeyNoSecretIsInDataBackupsLogsOrAnswers() throws IOException {
        assertEquals(Set.of(), leaks(KEY));
    }

    @Test
    void withoutAKeyTheSameSearchFindsEachInTheDataAndTheBackup() throws IOException {
        Set<String> leaks = leaks("");

        Set<String> expected = new TreeSet<>();
        Stream.concat(secrets().keySet().stream(), Stream.of(TOKEN_SECRET))
                .forEach(field -> expected.addAll(List.of("data: " + field, "backup: " + field)));
        assertEquals(expected, leaks);
        assertTrue(secrets()
                .keySet()
                .containsAll(List.of(
                        STRIPE_SECRET, "/v1/risk/rules /service_url", "/v1/webhooks/{webhook_id}/secret /secret")));
    }

    @Test
    void aRepeatedRequestIsRecognisedAndOldSecretsOpenAfterARotation() throws IOException {
        try (KeyedNode node = node("data", KEY)) {
            outside.setUp(node.owner());
            Map<String, String> first = Map.copyOf(outside.drawn);

            outside.setUp(node.owner());

            assertEquals(first, outside.drawn);
        }
        try (KeyedNode node = node("data", NEXT_KEY + "," + KEY)) {
            useAll(node.owner());
        }
    }

    @Test
    void withoutTheKeyARestoreOpensTheDataAndEachIntegrationNamesTheKey() throws IOException {
        try (KeyedNode node = node("data", KEY)) {
            outside.setUp(node.owner());
            node.owner().put("/v1/accounts/ann", Bodies.account("customer")).expect(201);
        }
        backUp();
        VerbRun.of("restore", "--from", place + "/backup", "--data", place + "/restored")
                .done();

        try (KeyedNode node = node("restored", "")) {
            Client owner = node.owner();
            owner.get("/v1/accounts/ann").expect(200);
            node.token(owner, "user=ann").get("/v1/accounts/ann").expect(200);
            provoke(owner);
            for (String path : List.of(
                    "/v1/receivers/x",
                    "/v1/scrapes/x",
                    "/v1/prometheus-config",
                    "/v1/alertmanager-config",
                    "/v1/psp",
                    "/v1/payments/p-1",
                    "/v1/webhooks/w1/deliveries")) {
                Await.until(() -> owner.get(path).body(), body -> body.contains(LACKS));
            }
            for (Got refused : List.of(owner.plain().post("/v1/receivers/x/test", ""), stripeEvent(owner.plain()))) {
                assertTrue(refused.expect(503).body().contains(LACKS), refused.body());
            }
            owner.get("/v1/scrapes").expect(200);
            owner.delete("/v1/receivers/x").expect(200);
            assertFalse(node.server.stderr().contains("Exception"), node.server::stderr);
        }
        try (KeyedNode node = node("restored", KEY)) {
            stripeEvent(node.owner()).expect(200);
        }
    }

    /** Stores and uses every secret, and returns the places that have one in the clear. */
    private Set<String> leaks(String keys) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        KeyedNode node = node("data", keys);
        String token;
        try (node) {
            Client owner = node.owner();
            outside.setUp(owner);
            useAll(owner);
            token = node.token(owner, "user=ann").key();
            texts.put("answers", outside.answers + readAll(owner));
        }
        backUp();
        texts.putAll(Map.of("log", node.server.stderr(), "data", files("data"), "backup", files("backup")));
        Set<String> leaks = new TreeSet<>();
        texts.forEach((where, text) -> {
            secrets().forEach((field, secret) -> {
                if (text.contains(secret.substring(0, 20))) {
                    leaks.add(where + ": " + field);
                }
            });
            if (canSign(text, node.ownerKey, token)) {
                leaks.add(where + ": " + TOKEN_SECRET);
            }
        });
        return leaks;
    }

    private Map<String, String> secrets() {
        Map<String, String> all = new TreeMap<>(outside.given);
        all.putAll(outside.drawn);
        return all;
    }

    /** Waits until each secret has reached its destination in the clear, or has signed. */
    private void useAll(Client owner) {
        outside.calls.clear();
        provoke(owner);
        owner.post("/v1/receivers/x/test", "").expect(200);
        stripeEvent(owner).expect(200);
        Await.until(
                () -> outside.given.entrySet().stream()
                        .filter(one -> outside.calls.stream().noneMatch(call -> call.contains(one.getValue())))
                        .map(Map.Entry::getKey)
                        .toList(),
                List.of(STRIPE_SECRET)::equals);
        outside.drawn.forEach((field, secret) ->
                assertTrue(outside.calls.stream().anyMatch(call -> isSigned(call.split("\n", 6), secret)), field));
    }

    private static boolean isSigned(String[] call, String secret) {
        byte[] key = Base64.getDecoder().decode(secret.substring("whsec_".length()));
        return call[4].contains(
                Base64.getEncoder().encodeToString(Hmac.of(key, call[2] + "." + call[3] + "." + call[5])));
    }

    /** Causes a webhook, an alert, a review and a call to Stripe. */
    private void provoke(Client owner) {
        uses++;
        owner.post("/v1/webhooks/announcements", """
                {"message_id":"m-%d","event":"shop.opened","data":{}}""".formatted(uses)).expect(200);
        owner.post("/api/v2/alerts", "[{\"labels\":{\"alertname\":\"Down%d\"}}]".formatted(uses))
                .expect(200);
        owner.put("/v1/sellers/s1", "{\"name\":\"Shop\",\"currency\":\"USD\"}");
        owner.post("/v1/payments", """
                {"payment_id":"p-%d","buyer":"u1","return_url":"https://shop.example/thanks",
                 "orders":[{"order_id":"o-%<d","seller_id":"s1","amount":"9.00","currency":"USD"}]}
                """.formatted(uses)).expect(201);
    }

    private Got stripeEvent(Client client) {
        String body = "{\"id\":\"evt_1\",\"type\":\"ping\",\"data\":{\"object\":{}}}";
        long now = Instant.now().getEpochSecond();
        byte[] secret = ("whsec_1" + outside.given.get(STRIPE_SECRET)).getBytes(UTF_8);
        String signature = "t=" + now + ",v1=" + HexFormat.of().formatHex(Hmac.of(secret, now + "." + body));
        return client.post("/v1/psp/stripe/webhooks/0", body, "Stripe-Signature", signature);
    }

    private static String readAll(Client owner) {
        StringBuilder all = new StringBuilder();
        for (DescribedRoute route : DescribedRoute.of(owner.get("/openapi.json").json())) {
            if (route.method().equals("GET")) {
                all.append(owner.plain().get(route.target()).body());
            }
        }
        return all.toString();
    }

    /** Whether {@code text} has the secret with which {@code token} was signed. */
    private static boolean canSign(String text, KeySecret key, String token) {
        String signed = token.substring(0, token.lastIndexOf('.'));
        return Pattern.compile("(?=([0-9a-f]{64}))")
                .matcher(text)
                .results()
                .map(hex -> Hmac.of(HexFormat.of().parseHex(key.hash().text()), hex.group(1) + signed))
                .anyMatch(mac ->
                        token.endsWith(Base64.getUrlEncoder().withoutPadding().encodeToString(mac)));
    }

    private KeyedNode node(String directory, String keys) throws IOException {
        return new KeyedNode(
                place.resolve(directory),
                launch -> launch.with("secrets.keys=" + keys).with("stripe.url=http://" + outside.host()));
    }

    private void backUp() {
        VerbRun.of("backup", "--data", place + "/data", "--to", place + "/backup")
                .done();
    }

    private String files(String directory) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(place.resolve(directory))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, ISO_8859_1).replaceAll("\\x00+", " "));
            }
        }
        return all.toString();
    }
}
