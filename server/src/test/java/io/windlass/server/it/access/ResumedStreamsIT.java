package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.access.DroppingReader.Kind;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Browser;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Nginx;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers lose their connections and their node, and get every event once. */
@Tag("full")
class ResumedStreamsIT {
    private static final String MOVED = "/v1/events?types=transfer.succeeded";
    private static final List<String> PAYERS = List.of("bob", "cy", "dee", "eve");

    @TempDir
    private Path place;

    private final int port = Launch.freePort();
    private final List<String> paid = new ArrayList<>();
    private RunningServer node;
    private Client http;
    private String key = "";

    @AfterEach
    void stop() {
        node.close();
    }

    @Seeds(3)
    void readersOfEachKindHaveNoGapAndNoDoubleThroughKillsAndSplits(long seed) throws IOException {
        Random random = new Random(seed);
        begin();
        http.put("/v1/topics/t", "{\"partitions\":3}").expect(201);
        List<DroppingReader> readers = List.of(
                new DroppingReader(Kind.EVENTS, http, MOVED + "&from=now"),
                new DroppingReader(Kind.EVENTS, http, "/v1/events?from=now&account_id=ann&types=transfer.*,hold.*"),
                new DroppingReader(Kind.SOCKET, http, "transfer.succeeded"),
                new DroppingReader(Kind.EXPORT, http, MOVED),
                new DroppingReader(Kind.EVENTS, http, "/v1/topics/t/live"));
        readers.forEach(DroppingReader::drop);
        for (int step = 0; step < 10; step++) {
            String messages = pay(1 + random.nextInt(step % 3 == 0 ? 3_000 : 20)).stream()
                    .map(id -> "{\"key\":\"" + id + "\",\"value\":\"" + id + "\"}\n")
                    .collect(Collectors.joining());
            for (int from = 0; from < messages.lines().count(); from += 500) {
                String some = messages.lines().skip(from).limit(500).collect(Collectors.joining(","));
                http.post("/v1/topics/t/messages", "{\"messages\":[" + some + "]}")
                        .expect(200);
            }
            for (DroppingReader reader : readers) {
                reader.readUntil(reader.items.size() + random.nextInt(1 + paid.size() - reader.items.size()));
                if (random.nextBoolean()) {
                    reader.drop();
                }
            }
            if (step == 3 || step == 7) {
                Splits.split(http, "money", step == 3 ? 2 : 4);
            } else if (random.nextInt(3) == 0) {
                node.kill();
                start("data");
            }
        }

        for (DroppingReader reader : readers) {
            reader.readUntil(paid.size());
            reader.drop();
            assertIterableEquals(
                    paid.stream().sorted().toList(),
                    reader.items.stream().sorted().toList());
        }
    }

    @Test
    void theReadModelOfTheManualFollowsTheLedgerInABrowserBehindNginx() throws IOException {
        begin("groups.money.partitions=4");
        pay(50);
        String scripts = Pattern.compile("(?s)```js\n(.*?)```")
                .matcher(Files.readString(Project.root().resolve("server/manual/history.md")))
                .results()
                .map(script -> script.group(1))
                .collect(Collectors.joining());
        String token = annsToken();
        try (Nginx proxy = new Nginx(place.resolve("nginx"), port);
                Browser browser = new Browser(place.resolve("profile"))) {
            browser.visit(proxy.address().resolve("/health/live"), "true");
            browser.evaluate("const node = '%s', newToken = () => '%s', accounts = ['ann'];"
                            .formatted(proxy.address(), token)
                    + "const headers = {'Content-Type': 'application/json', Authorization: 'Bearer %s'};".formatted(key)
                    + "void (async () => { " + scripts.replace("succeeded'", "succeeded&account_id=ann'")
                    + " window.model = balances; })()");
            browser.await("window.model?.get('ann') === 50n");
            pay(1);
            browser.await("model.get('ann') === 51n");

            node.kill();
            Await.until(() -> proxy.log().contains(" 502 "));
            start("data", "groups.money.partitions=4");
            pay(500);
            browser.await("model.get('ann') === 551n");
            Splits.split(http, "money", 8);
            pay(7);
            browser.await("model.get('ann') === 558n");
        }
    }

    @Test
    void anExportHasTheRowsOfThePagesWithTheirReversals() throws IOException {
        begin();
        pay(2_500);
        for (String id : List.of("t1200", "t2400")) {
            http.post(
                            "/v1/transfers/" + id + "/reverse",
                            "{\"transaction_id\":\"r" + id + "\",\"from_account\":\"bob\"}")
                    .expect(200);
        }
        for (String query : List.of(MOVED, "/v1/events?types=Transferred,TransferNoted")) {
            StringBuilder pages = new StringBuilder();
            for (String next = query + "&limit=1000"; !next.isEmpty(); ) {
                Got page = http.get(next).expect(200);
                pages.append(page.body());
                next = page.header("Link").replaceAll("<|>.*", "");
            }
            assertIterableEquals(
                    pages.toString().lines().toList(),
                    http.get(query).body().lines().toList());
            assertEquals(2_502, pages.toString().lines().count());
        }
        assertTrue(http.get("/v1/events?types=Transferred").body().contains("rt2400"));
    }

    @Test
    void aCutThatARestoreHasLostIsRefused() throws IOException {
        begin();
        pay(3);
        String kept = newestCut();
        VerbRun.of("backup", "--data", place + "/data", "--to", place + "/backup")
                .done();
        pay(3);
        String lost = newestCut();
        node.close();
        VerbRun.of("restore", "--from", place + "/backup", "--data", place + "/restored")
                .done();
        start("restored");
        pay(9);

        assertEquals(
                9, http.get(MOVED + "&from=" + kept).expect(200).body().lines().count());
        for (String query : List.of(MOVED, MOVED + "&account_id=ann")) {
            http.get(query + "&from=" + lost).expect(400).has("/code", "unknown-position");
        }
    }

    @Test
    void aTopicThatWasCreatedAgainIsSentFromItsBeginning() throws IOException {
        begin();
        http.put("/v1/topics/t", "{\"partitions\":1}").expect(201);
        DroppingReader reader = new DroppingReader(Kind.EVENTS, http, "/v1/topics/t/live");
        for (String life : List.of("old", "new")) {
            http.post("/v1/topics/t/messages", "{\"messages\":[{\"value\":\"" + life + "\"}]}")
                    .expect(200);
            reader.readUntil(reader.items.size() + 1);
            reader.drop();
            http.delete("/v1/topics/t").expect(200);
            http.put("/v1/topics/t", "{\"partitions\":1}").expect(201);
        }
        assertEquals(List.of("old", "new"), reader.items);
    }

    @Test
    void aSocketReportsItsProgressOnRequestAndAUserSeesOnlyWhatIsItsOwn() throws IOException {
        begin();
        http.post("/v1/transfers", Bodies.transfer("bob", "ann", "99999.00", "others"))
                .expect(422);
        http.post("/v1/transfers", Bodies.transfer("ann", "bob", "99999.00", "own"))
                .expect(422);
        http.post("/v1/accounts/ann/freeze", "{\"direction\":\"both\",\"reason\":\"suspected\"}")
                .expect(200);
        Client ann = http.withKey(annsToken());
        String events = "/v1/events?account_id=ann&types=transfer.*,account.*";

        String all = http.get(events).body();
        String own = ann.get(events).expect(200).body();
        assertTrue(all.contains("suspected") && all.contains("\"others\""), all);
        assertTrue(own.contains("account.frozen") && own.contains("\"own\""), own);
        assertFalse(own.contains("suspected") || own.contains("\"others\""), own);
        String forPath = "/v1/tokens?path=" + URLEncoder.encode(events, StandardCharsets.UTF_8);
        assertEquals(
                own,
                http.withKey(http.post(forPath, "").expect(201).at("/token"))
                        .get(events)
                        .body());

        OpenSocket socket = new OpenSocket(ann, "/v1/stream");
        socket.ask(
                NoReplicaIT.json(
                        "{'op':'subscribe','id':'s','features':['wallet'],'account_id':'ann','progress':true}"),
                "\"op\":\"subscribed\"");
        socket.await("{\"op\":\"caught_up\",\"id\":\"s\",\"cut\":\"" + newestCut());
        socket.ask("{\"op\":\"ping\"}", "{\"op\":\"pong\"}");
    }

    private void begin(String... settings) throws IOException {
        start("data", settings);
        http.put("/v1/accounts/ann", Bodies.account("customer")).expect(201);
        PAYERS.forEach(id -> http.put("/v1/accounts/" + id, "{\"currency\":\"USD\",\"overdraft_limit\":\"999.00\"}")
                .expect(201));
    }

    private void start(String data, String... settings) throws IOException {
        node = Launch.on(place.resolve(data))
                .with("http.port=" + port)
                .with(List.of(settings))
                .asProcess()
                .startReady();
        http = node.client().withKey(key);
    }

    /** Pays Ann a cent so many times, and returns the ids. */
    private List<String> pay(int count) {
        StringBuilder batch = new StringBuilder();
        for (int i = 0; i < count; i++) {
            String id = "t" + paid.size();
            batch.append(Bodies.transfer(PAYERS.get(paid.size() % PAYERS.size()), "ann", "0.01", id))
                    .append('\n');
            paid.add(id);
        }
        String answers = http.send("POST", "/v1/transfers/batch", "application/x-ndjson", batch.toString())
                .expect(200)
                .body();
        assertEquals(
                count,
                answers.lines().filter(line -> line.contains("SUCCEEDED")).count());
        return paid.subList(paid.size() - count, paid.size());
    }

    private String annsToken() {
        key = http.post("/v1/keys", NoReplicaIT.json("{'name':'k','grants':['read','write','operate']}"))
                .expect(201)
                .at("/key");
        http = http.withKey(key);
        return http.post("/v1/tokens?user=ann", "").expect(201).at("/token");
    }

    private String newestCut() {
        return http.startGet("/v1/events?from=now", "Accept", "application/json")
                .join()
                .at("/cut");
    }
}
