package io.windlass.server.it.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever can be created can be listed, read, changed and ended, on four partitions. */
class CollectionsIT {
    private static final String RULE = "{'name':'g','rules':[{'alert':'%s','expr':'up == 0'}]}";

    /** Bodies for the paths whose description has no example that works; {@code %s} is a word. */
    static final Map<String, String> BODIES = Map.of(
            "/v1/hotels/{hotel_id}/taxes",
            "{'taxes':[{'name':'%s','percent':8}]}",
            "/v1/scrapes/{name}",
            "{'targets':[],'labels':{'a':'%s'}}",
            "/v1/alert-rules/{name}",
            RULE,
            "/v1/routes/{name}",
            "{'receiver':'ops','match':{'a':'%s'}}",
            "/v1/receivers/{name}",
            "{'email':{'to':['%s@example.org']}}",
            "/v1/inhibitions/{name}",
            "{'source':{'a':'%s'},'target':{'b':'c'}}",
            "/v1/alert-templates/{name}",
            "%s",
            "/v1/prometheus-config",
            "{'global':{'external_labels':{'a':'%s'}}}",
            "/v1/alertmanager-config",
            "{'route':{'receiver':'%1$s'},'receivers':[{'name':'%1$s'}]}");

    private static final String STALE = "\"" + "0".repeat(500) + "\"";
    private static final List<String> IDS = List.of("walk-a", "walk-b", "walk-c", "walk-d");

    @TempDir
    private static Path data;

    private static KeyedNode node;
    private static JsonNode document;
    private static int tenants;

    @BeforeAll
    static void start() throws IOException {
        node = new KeyedNode(
                data,
                launch -> launch.with("groups.money.partitions=4")
                        .with("groups.live.partitions=4")
                        .with("groups.queue.partitions=2"));
        document = node.owner().get("/openapi.json").json();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** A new tenant with the parents that the examples name. */
    private static Client tenant() {
        Client http = node.key(++tenants, "read", "write", "operate");
        for (String path : List.of("/v1/hotels/{hotel_id}", "/v1/users/{user_id}")) {
            send(http, "PUT", path, target(path), "");
        }
        succeeds(http.post("/v1/leaderboards", json("{'id':'chess'}")));
        http.put("/v1/receivers/ops", body("/v1/receivers/{name}", "put", "ops"))
                .expect(200);
        return http;
    }

    @Test
    void everyCollectionCanBeListedReadChangedAndEnded() {
        KnownGaps.checkCollections(document);
    }

    @Test
    void everyPutAndItsDeleteObeyIfMatch() {
        KnownGaps.checkWrites(document);
    }

    @Test
    void theItemsThatAPutCreatesAreListedOnceAndToTheirTenantAlone() {
        Client other = tenant();
        List<DescribedCollection> all = DescribedCollection.of(document).stream()
                .filter(one -> one.has("put", one.item()) && one.isPaged())
                .toList();
        assertTrue(all.size() > 12, all::toString);
        assertAll(all.stream().map(one -> () -> {
            Client http = tenant();
            String list = target(one.path());
            IDS.forEach(id -> succeeds(send(http, "PUT", one.item(), list + "/" + id, "")));
            List<String> pages = pages(http, list + "?");
            for (String id : IDS) {
                assertEquals(1, count(pages, id), id + " in " + pages);
                http.get(list + "/" + id).expect(200);
                other.get(list + "/" + id).expect(404);
            }
            assertTrue(pages.size() >= IDS.size(), pages::toString);
            assertFalse(other.get(list).expect(200).body().contains("walk-"), list);
        }));
    }

    @Test
    void everyListAnswersWithoutAnIdAndHasANextCursor() {
        Client http = tenant();
        assertAll(DescribedCollection.of(document).stream()
                .filter(one -> one.isPaged() && !one.path().contains("{"))
                .map(one -> () -> pages(http, one.path() + "?")));
    }

    @Test
    void aConditionalWriteTakesTheTagOfTheDocumentAndNoOther() {
        List<String> writes = new ArrayList<>();
        document.get("paths")
                .forEachEntry((path, operations) -> operations.forEachEntry((method, operation) -> {
                    if (DescribedCollection.isConditional(operation) && !path.startsWith("/v1/reservations/")) {
                        writes.add(method.toUpperCase(Locale.ROOT) + " " + path);
                    }
                }));
        assertTrue(writes.size() > 40, writes::toString);
        assertAll(writes.stream().map(write -> write.split(" ", 2)).map(words -> () -> obeys(words[0], words[1])));
    }

    private static void obeys(String method, String path) {
        Client http = tenant();
        boolean isAction = method.equals("POST") && !path.endsWith("}");
        String edited = isAction ? path.substring(0, path.lastIndexOf('/')) : path;
        boolean isNew = method.equals("PUT") && http.get(target(edited)).status() == 404;
        String first = body(edited, "put", "first");
        Got made = succeeds(
                isNew
                        ? http.send("PUT", target(edited), first, "If-None-Match", "*")
                        : send(http, "PUT", edited, target(edited), ""));

        Got before = http.get(target(edited)).expect(200);
        String tag = before.header("ETag");
        String write = method + " " + path;
        assertTrue(Set.of("", tag).contains(made.header("ETag")) || tag.isEmpty(), write);

        Got refused = send(http, method, path, target(path), STALE);
        assertEquals("precondition-failed", refused.at("/code"), write + " " + refused.body());
        String second = body(path, method.toLowerCase(Locale.ROOT), "second");
        for (String none : List.of("*", STALE + ", W/" + tag)) {
            Got exists = http.send(method, target(path), second, "If-None-Match", none);
            assertEquals(412, exists.status(), write + " " + none);
        }
        assertEquals(before.body(), http.get(target(edited)).body(), write);

        assertNotEquals("", tag, write);
        succeeds(send(http, method, path, target(path), STALE + ", " + tag));
        Got after = http.get(target(edited));
        assertEquals(after.body().equals(before.body()), after.header("ETag").equals(tag), write);
        assertTrue(!method.equals("DELETE") || !after.body().equals(before.body()), write);
    }

    @Test
    void ofWritersWithTheSameTagOneWins() {
        Client http = tenant();
        http.put("/v1/accounts/a", "{\"currency\":\"USD\"}").expect(201);
        http.put("/v1/accounts/s", "{\"currency\":\"USD\",\"striped\":true}").expect(201);
        String metadata = "{\"metadata\":{\"a\":\"%s\"}}";
        race(http, "POST", "/v1/accounts/a", "/metadata", metadata);
        race(http, "POST", "/v1/accounts/s", "/metadata", metadata);
        race(http, "PUT", "/v1/receivers/ops", "", body("/v1/receivers/{name}", "put", "%s"));
    }

    private static void race(Client http, String method, String path, String verb, String body) {
        String tag = http.get(path).header("ETag");
        List<CompletableFuture<Got>> writes = IDS.stream()
                .map(id -> CompletableFuture.supplyAsync(
                        () -> http.send(method, path + verb, body.formatted(id), "If-Match", tag),
                        work -> new Thread(work).start()))
                .toList();
        assertEquals(
                List.of(200, 412, 412, 412),
                writes.stream().map(write -> write.join().status()).sorted().toList(),
                path);
    }

    @Test
    void aWriteThatCannotObeyIfMatchRefusesIt() {
        tenant().send("POST", "/v1/users/u1/friends/u2/block", "{}", "If-Match", STALE)
                .expect(400)
                .has("/code", "unknown-field");
    }

    @Test
    void theReservationsOfAllHotelsAreListedAndAChangeObeysIfMatch() {
        Client http = tenant();
        LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(9);
        List<String> ids = new ArrayList<>();
        for (String hotel : IDS) {
            succeeds(http.put("/v1/hotels/" + hotel, body("/v1/hotels/{hotel_id}", "put", "")));
            succeeds(http.put(
                    "/v1/hotels/" + hotel + "/room-types/d", json("{'name':'D','rooms':2,'guests':2,'rate':'9.00'}")));
            String draft = "{'hotel_id':'%s','room_type':'d','check_in':'%s','check_out':'%s',"
                    + "'guest':{'name':'A','email':'a@example.org'}}";
            ids.add(
                    0,
                    succeeds(http.post("/v1/reservations/draft", json(draft.formatted(hotel, day, day.plusDays(1)))))
                            .at("/reservation_id"));
        }
        List<String> listed = pages(http, "/v1/reservations?").stream()
                .map(page -> page.replaceAll(".*?\"reservation_id\":\"([^\"]*).*", "$1"))
                .toList();
        assertEquals(ids, listed);
        tenant().get("/v1/reservations").has("/reservations/0/status", "");
        node.token(http, "user=a").get("/v1/reservations").expect(200).has("/reservations/0/status", "");

        String path = "/v1/reservations/" + ids.get(0);
        String tag = http.get(path).header("ETag");
        String change = json("{'change_id':'%s','rooms':2}");
        for (int attempt = 0; attempt < 2; attempt++) {
            http.send("POST", path + "/change", change.formatted("c1"), "If-Match", tag)
                    .expect(200);
        }
        http.send("POST", path + "/change", change.formatted("c2"), "If-Match", tag)
                .expect(412);
    }

    @Test
    void aClosedSellerTakesNoNewPaymentAndStaysClosedWhenItIsRenamed() {
        Client http = tenant();
        String seller = json("{'name':'%s','currency':'USD'}");
        String payment = body("/v1/payments", "post", "");
        http.put("/v1/sellers/s1", seller.formatted("A")).expect(201).has("/closed", "false");
        http.post("/v1/sellers/s1/close", "{}").has("/closed", "true");
        http.put("/v1/sellers/s1", seller.formatted("B")).has("/closed", "true");
        http.get("/v1/sellers").has("/sellers/0/closed", "true");
        http.post("/v1/payments", payment).expect(422).has("/code", "seller-closed");
        http.post("/v1/sellers/s1/reopen", "{}").has("/closed", "false");
        http.post("/v1/payments", payment).expect(201);
    }

    /** The bodies of all pages of one item each. */
    private static List<String> pages(Client http, String list) {
        List<String> pages = new ArrayList<>();
        for (String cursor = ""; pages.size() < 50; ) {
            Got page = http.get(list + "limit=1" + cursor).expect(200);
            pages.add(page.body().replaceAll("\"next_cursor\":\"[^\"]*\"", ""));
            assertTrue(page.json().has("next_cursor"), list + page.body());
            if (page.json().get("next_cursor").isNull()) {
                return pages;
            }
            cursor = "&cursor=" + URLEncoder.encode(page.at("/next_cursor"), UTF_8);
        }
        throw new AssertionError(list + " does not end: " + pages);
    }

    private static long count(List<String> pages, String id) {
        return pages.stream().filter(page -> page.contains('"' + id + '"')).count();
    }

    private static Got succeeds(Got answer) {
        assertTrue(answer.status() < 300, answer::body);
        return answer;
    }

    /** Sends the example of an operation; a conditional one has another word. */
    private static Got send(Client http, String method, String path, String target, String tags) {
        String body = body(path, method.toLowerCase(Locale.ROOT), tags.isEmpty() ? "first" : "second");
        return tags.isEmpty()
                ? http.send(method, target, "application/json", body)
                : http.send(method, target, body, "If-Match", tags);
    }

    private static String body(String path, String method, String word) {
        return BODIES.containsKey(path) && method.equals("put")
                ? json(BODIES.get(path)).formatted(word)
                : DescribedRoute.of(
                                method, path, document.get("paths").get(path).get(method))
                        .body();
    }

    private static String target(String path) {
        JsonNode operations = document.get("paths").get(path);
        return DescribedRoute.of("get", path, operations.elements().next()).target();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
