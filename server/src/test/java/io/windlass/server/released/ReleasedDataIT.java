package io.windlass.server.released;

import static io.windlass.server.released.ReleasedAnswers.assertAnswer;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.base.client.Await;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.Splits;
import io.windlass.server.it.harness.WallClock;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.BiFunction;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Data that a released version has written opens whole (T51): everything reads as it did, and a
 * write that is sent again gets its first answer, but for the rank, which is that of today. Format
 * 1 has a snapshot, files of old ids, accounts in all states, and leaderboards with a revocation.
 * Format 2 has the same on three partitions, and data of every other system. Format 3 adds a
 * dispute, a changed stay, taxes, an ended season and a compacted topic. Format 4 adds a reference, a
 * sweep, legs by percent, a leaderboard by score range, an invitation, and two groups that have split. Format 5
 * adds value dates, a hold with a reference, accounts without affinity, and a batch with an Idempotency-Key.
 */
@Tag("quick")
class ReleasedDataIT {
    @TempDir
    private Path data;

    @Test
    void theFirstFormatReadsAsItDid() throws IOException {
        compare("/released/format-1", at("2026-12-22T05:00:00Z"), (path, answer) -> answer);
    }

    @Test
    void theSecondFormatReadsAsItDid() throws IOException {
        compare("/released/format-2", at("2026-12-26T07:00:00Z"), ReleasedDataIT::converted);
    }

    @Test
    void theThirdFormatReadsAsItDid() throws IOException {
        compare("/released/format-3", at("2026-12-29T05:30:00Z"), ReleasedDataIT::converted);
    }

    @Test
    void theFourthFormatReadsAsItDid() throws IOException {
        compare("/released/format-4", at("2026-12-31T09:00:00Z"), ReleasedDataIT::converted);
    }

    @Test
    void theFifthFormatReadsAsItDid() throws IOException {
        compare("/released/format-5", at("2027-01-03T18:15:00Z"), ReleasedDataIT::converted);
    }

    /** The node was restored from a backup, and killed with open Sagas. Its webhook lags, and a 410 has disabled it. */
    @Test
    void aKilledNodeOfTheFourthFormatFinishesItsSagasAndDeliveries() throws IOException {
        JsonNode answers = open("/released/format-4-killed");
        Launch launch = at("2026-12-31T11:45:00Z")
                .with("http.keys=" + answers.get("http.keys").asText());
        try (RunningServer server = start(launch);
                TransferReceiver receiver = new TransferReceiver()) {
            Client http = client(server, answers.get("owner").asText());
            Await.untilAsserted(() -> http.get("/v1/audit/in-transit").has("/total", "0"));
            compare(answers, http, ReleasedDataIT::lasting);
            checkKeys(answers, server, "/v1/accounts/a0");
            receiver.subscribe(http, "w");
            receiver.await(answers.get("undelivered"));
        }
    }

    /**
     * The node was killed with open runs of Sagas. It has keys, tokens, and a disabled webhook with two secrets. A
     * payout waits for money that a transfer has taken, a stay for its card, and another for its debit.
     */
    @Test
    void aKilledNodeOfTheFifthFormatKeepsItsSecretsAndEndsWhatWaits() throws IOException {
        JsonNode answers = open("/released/format-5-killed");
        Launch launch = at("2027-01-04T04:12:00Z")
                .with("http.keys=" + answers.get("http.keys").asText());
        try (RunningServer server = start(launch);
                TransferReceiver receiver = new TransferReceiver()) {
            Client http = client(server, answers.get("owner").asText());
            Await.untilAsserted(() -> http.get("/v1/audit/in-transit").has("/total", "0"));
            compare(answers, http, ReleasedDataIT::withoutDifference);
            checkKeys(answers, server, "/v1/accounts/a0");
            receiver.subscribe(http, "w");
            Await.untilAsserted(() -> http.get("/v1/psp/entries?status=OPEN").has("/entries/0/amount", "-10.00"));
            List<String> ids = new ArrayList<>();
            answers.get("undelivered").forEach(id -> ids.add(id.asText()));
            for (String account : List.of("payable:s1", "unallocated:USD")) {
                ids.add(http.get("/v1/accounts/payments:" + account + "/statement?order=desc")
                        .at("/rows/0/transaction_id"));
            }
            receiver.await(new ObjectMapper().valueToTree(ids.stream().sorted().toList()));
            answers.get("secrets").forEach(secret -> receiver.assertSignedWith(secret.asText()));

            http.get("/v1/accounts/payments:payable:s1").has("/posted", "0.00");
            http.post(
                            "/v1/psp/entries/assign",
                            "{\"entry_id\":\"difference-sandbox-s1\",\"accept\":true,\"reason\":\"ours\"}")
                    .expect(200);
            endPayment(http, answers.at("/stays/card"), "/pay", "{\"card\":\"pays\"}");
            endPayment(http, answers.at("/stays/debit"), "/simulate", "{\"event\":\"debit_succeeds\"}");
            Await.untilAsserted(() -> http.get("/v1/payouts/out-1").has("/status", "PAID"));
            http.get("/v1/audit/trial-balance").has("/balanced", "true");
        }
    }

    private static void endPayment(Client http, JsonNode stay, String action, String body) {
        http.post("/sandbox/payments/" + stay.get("payment_id").asText() + action, body)
                .expect(200);
        String path = "/v1/reservations/" + stay.get("reservation_id").asText();
        Await.untilAsserted(() -> http.get(path).has("/status", "PAID"));
    }

    private static void checkKeys(JsonNode answers, RunningServer server, String path) {
        for (JsonNode key : answers.get("keys")) {
            client(server, key.get(0).asText()).get(path).expect(key.get(1).asInt());
        }
    }

    /** Kafka's transactions are committed, aborted and open; a third of the payments is archived. */
    @Test
    void keysHashesTransactionsAndArchivedPaymentsOfTheThirdFormatReadAsTheyDid() throws IOException {
        JsonNode answers = open("/released/format-3-keys");
        String owner = answers.get("owner").asText();
        int port = Launch.freePort();
        Launch launch = at("2026-12-29T10:11:00Z")
                .with("http.keys=" + answers.get("http.keys").asText())
                .with("resp.port=" + port);
        try (RunningServer server = start(launch);
                Redis redis = new Redis(port)) {
            compare(answers, client(server, owner), ReleasedDataIT::converted);
            checkKeys(answers, server, "/v1/payments/p-0");
            assertEquals("+OK", redis.send("AUTH " + owner));
            for (JsonNode read : answers.get("redis")) {
                assertEquals(read.get(1).asText(), redis.send(read.get(0).asText()));
            }
            assertEquals(List.of(":0", ":1"), redis.send(List.of("PERSIST user:1", "PERSIST user:2")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3", "3-keys", "4", "4-killed", "5", "5-killed"})
    void everyLoggedCommandIsDecidedAsItWas(String format) throws Exception {
        unpack("/released/format-" + format + ".zip", data);
        BackupProcess.replay("--data", data.toString(), "--diff").done();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3", "3-keys", "4", "4-killed", "5", "5-killed"})
    @Tag("release")
    void itsBackupPassesTheChecksOfARestore(String format, @TempDir Path place) throws IOException {
        unpack("/released/format-" + format + ".zip", data);
        String copy = place.resolve("copy").toString();

        VerbRun.of("backup", "--data", data.toString(), "--to", copy).done();
        VerbRun.of(
                        "restore",
                        "--from",
                        copy,
                        "--data",
                        place.resolve("restored").toString())
                .done();
    }

    @Tag("release")
    @ParameterizedTest
    @CsvSource({
        "1, 2026-12-26T07:00:00Z",
        "2, 2026-12-26T07:00:00Z",
        "3, 2026-12-29T05:30:00Z",
        "4, 2026-12-31T09:00:00Z",
        "5, 2027-01-03T18:15:00Z"
    })
    void itReadsTheSameAfterASplitAndTakesNewTransfers(String format, String time) throws Exception {
        JsonNode answers = open("/released/format-" + format);
        try (RunningServer server = start(at(time))) {
            Client http = server.client();
            for (String group : List.of("money", "live")) {
                Splits.split(http, group, 2 * Splits.count(http, group));
            }
            compare(answers, http, ReleasedDataIT::unparted);
            for (int i = 0; i < 6; i++) {
                http.post(
                                "/v1/transfers/fund-" + i + "/reverse",
                                "{\"from_account\":\"bank\",\"amount\":\"0.10\"}",
                                "Idempotency-Key",
                                "back-" + i)
                        .has("/status", "SUCCEEDED");
            }
            http.get("/v1/audit/trial-balance").has("/balanced", "true");
        }
        BackupProcess.replay("--data", data.toString()).done();
    }

    /** Also drops what names the newest event, since the conversions of sellers and stays log further ones. */
    private static JsonNode converted(String path, JsonNode answer) {
        ObjectNode rest = (ObjectNode) lasting(path, answer);
        if (!rest.has("transaction_id") && !path.endsWith("/scores")) {
            rest.remove(List.of("position", "time"));
        }
        if (path.endsWith("/trial-balance")) {
            rest.findParents("position").forEach(part -> ((ObjectNode) part).remove("position"));
        }
        if (path.contains("/statement")) {
            rest.remove("next_cursor");

            rest.withObject("/closing").remove("at");
        }
        return path.startsWith("/v1/topics") ? rest : rest.remove(List.of("cut"));
    }

    /** The conversion turns the money that a transfer has taken from s1 into an open entry, before the Sagas end. */
    private static JsonNode withoutDifference(String path, JsonNode answer) {
        boolean isOfSeller = path.endsWith("payable:s1") || path.endsWith("/out-1");
        return ((ObjectNode) converted(path, answer))
                .remove(
                        isOfSeller
                                ? List.of("posted", "available", "last_result", "last_position")
                                : List.of("last_position"));
    }

    /** Also drops what counts the partitions. */
    private static JsonNode unparted(String path, JsonNode answer) {
        ObjectNode rest = (ObjectNode) converted(path, answer);
        return path.startsWith("/v1/topics") ? rest : rest.remove(List.of("stripes", "partitions"));
    }

    @ParameterizedTest
    @CsvSource({"2,2026-12-26T07:00:00Z", "3,2026-12-29T05:30:00Z", "4,2026-12-31T09:00:00Z", "5,2027-01-03T18:15:00Z"})
    @Tag("release")
    void aReleasedQueueGainsLogs(String format, String time) throws IOException {
        JsonNode answers = open("/released/format-" + format);
        try (RunningServer server = start(at(time))) {
            Client http = server.client();
            Splits.split(http, "queue", 2 * Splits.count(http, "queue"));
            compare(answers, http, ReleasedDataIT::converted);
            String topic = "/v1/topics/orders";
            JsonNode before =
                    http.get(topic + "/partitions/0/messages").expect(200).json();
            http.put(topic, "{\"partitions\":4}").expect(200);
            http.post(topic + "/messages", "{\"messages\":[{\"partition\":3,\"value\":\"new\"}]}")
                    .expect(200);
            http.get(topic + "/partitions/3/messages").has("/messages/0/value", "new");
            assertEquals(before, http.get(topic + "/partitions/0/messages").json());
        }
    }

    private static Client client(RunningServer server, String key) {
        return server.client().withKey(key);
    }

    /** A node that lives shortly after its data was written, or samples and messages would expire. */
    private Launch at(String time) {
        return Launch.on(data).withVariable("TZ=UTC").at(WallClock.at(Instant.parse(time)));
    }

    /** Drops the node's port, and the rank in the answer to a repeated score. */
    private static JsonNode lasting(String path, JsonNode answer) {
        for (JsonNode payment : answer.findParents("checkout_url")) {
            String page = URI.create(payment.get("checkout_url").asText()).getPath();
            ((ObjectNode) payment).put("checkout_url", page);
        }
        if (path.endsWith("/scores")) {
            ((ObjectNode) answer).remove("rank");
        }
        return answer;
    }

    private void compare(String format, Launch launch, BiFunction<String, JsonNode, JsonNode> kept) throws IOException {
        JsonNode answers = open(format);
        try (RunningServer server = start(launch)) {
            compare(answers, server.client(), kept);
        }
        VerbRun.of("replay", "--data", data.toString()).done();
    }

    private static void compare(JsonNode answers, Client http, BiFunction<String, JsonNode, JsonNode> kept) {
        List<Executable> checks = new ArrayList<>();
        for (JsonNode read : answers.get("reads")) {
            String path = read.get(0).asText();
            JsonNode answer = http.get(path).json();
            JsonNode whole = answer.get("next_cursor");
            JsonNode now = kept.apply(path, answer);
            JsonNode cursor = read.get(1).path("next_cursor");
            if (path.contains("/statement?") && cursor.isTextual()) {
                assertEquals(
                        kept.apply(path, page(http, path, cursor)), kept.apply(path, page(http, path, whole)), path);
                ((ObjectNode) now).put("next_cursor", releasedPart(whole.asText(), cursor.asText()));
            }
            checks.add(() -> assertAnswer(kept.apply(path, read.get(1)), now, path));
        }
        for (JsonNode sent : answers.get("again")) {
            String body = sent.get(1).toString();
            String path = sent.get(0).asText();
            JsonNode now = kept.apply(path, http.post(path, body).json());
            checks.add(() -> assertAnswer(kept.apply(path, sent.get(2)), now, body));
        }
        assertAll(checks);
    }

    private static RunningServer start(Launch launch) throws IOException {
        return launch.with("log.segment.bytes=1048576").startReady();
    }

    /** Unpacks a data directory, and returns the answers that its release gave. */
    private JsonNode open(String format) throws IOException {
        unpack(format + ".zip", data);
        try (InputStream text = getClass().getResourceAsStream(format + "-answers.json")) {
            return new ObjectMapper().readTree(text);
        }
    }

    static void unpack(String name, Path data) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(ReleasedDataIT.class.getResourceAsStream(name))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        }
    }

    /** Like an answer, the cursor of a statement may grow, and changes none of its released bytes. */
    private static String releasedPart(String cursor, String released) {
        int bytes = Base64.getUrlDecoder().decode(released).length;
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(Arrays.copyOf(Base64.getUrlDecoder().decode(cursor), bytes));
    }

    private static JsonNode page(Client http, String path, JsonNode cursor) {
        return http.get(path + "&cursor=" + cursor.asText()).expect(200).json();
    }

    /** The score events of format 2 name a user only once, so an heir cannot tell those that its sibling has. */
    @Test
    @Tag("release")
    void aFullCopyInRedisHasItsScoresAfterASplit(@TempDir Path other) throws Exception {
        open("/released/format-2");
        int port = Launch.freePort();
        Process mirror = Redis.server(other, port);
        try (RunningServer server = start(at("2026-12-26T07:00:00Z").with("redis.server=redis://127.0.0.1:" + port));
                Redis redis = new Redis(port)) {
            Client http = server.client();
            for (int count : List.of(2, 4)) {
                Splits.split(http, "live", count);
                redis.send("FLUSHALL");
                for (String id : List.of("sum", "top", "last")) {
                    awaitCopy(http, redis, id);
                }
            }
        } finally {
            mirror.destroyForcibly().waitFor();
        }
    }

    private static void awaitCopy(Client http, Redis redis, String id) throws IOException {
        for (JsonNode entry : http.get("/v1/leaderboards/" + id + "?limit=40")
                .expect(200)
                .json()
                .path("entries")) {
            String read =
                    "ZSCORE leaderboard:" + id + ":1 " + entry.path("user").asText();
            Await.untilAsserted(() ->
                    assertEquals("" + entry.path("score"), redis.send(read).replaceFirst(".* ", ""), read));
        }
    }
}
