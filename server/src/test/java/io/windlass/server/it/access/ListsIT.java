package io.windlass.server.it.access;

import static io.windlass.server.it.access.PageItems.items;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.edge.http.endpoint.ListPages;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.payment.StripeStandIn;
import io.windlass.server.released.ApiBreaks;
import io.windlass.server.released.Release;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Walks every paged route of the OpenAPI document, with items in all of them, on two partitions. */
class ListsIT {

    /** Two values of each filter; the first one matches the items. */
    private static final Map<String, List<String>> FILTERS = Map.of(
            "prefix",
            List.of("w", "x"),
            "order",
            List.of("desc", "asc"),
            "season",
            List.of("1", "2"),
            "buyer",
            List.of("w1", "w2"),
            "seller_id",
            List.of("w1", "w2"),
            "category",
            List.of("cafe", "bar"),
            "account_id",
            List.of("w1", "w2"),
            "types",
            List.of("transfer.succeeded", "account.opened"),
            "email",
            List.of("a@example.org", "b@example.org"));

    /** The lists whose released cursors have no room for filters. */
    private static final String KEY_ONLY = ".*/(accounts|holds|inventory)|/v1/hotels/.*/reservations";

    /** The lists in which a sent filter replaces that of the cursor. */
    private static final String OF_POSITIONS = "/v1/(transfers|events)";

    /** The lists whose keys have the season or the period. */
    private static final String FILTERS_IN_KEY = "/v1/(leaderboards|accounts)/.*";

    private static ReleasedCursors released;

    @TempDir
    private static Path data;

    private static LocalDate day;
    private static ListedMoney money;
    private static KeyedNode node;
    private static Client http;
    private static StripeStandIn stripe;
    private static Client atStripe;
    private static JsonNode paths;

    @BeforeAll
    static void start() throws IOException {
        stripe = new StripeStandIn();
        node = new KeyedNode(
                data,
                launch -> launch.with("groups.money.partitions=2")
                        .with("stripe.url=" + stripe.url())
                        .with("groups.live.partitions=2")
                        .with("groups.queue.partitions=2"));
        http = node.owner();
        released = new ReleasedCursors(
                List.of(ApiBreaks.releasedDocument(Release.FORMAT_2), ApiBreaks.releasedDocument(Release.FORMAT_3)));
        day = LocalDate.now(ZoneOffset.UTC).plusDays(9);
        money = new ListedMoney(http, day);
        paths = http.get("/openapi.json").json().get("paths");
        send("PUT /v1/accounts/bank", "{'currency':'USD','kind':'external'}");
        send("PUT /v1/receivers/ops", "{'email':{'to':['a@example.org']}}");
        for (String id : List.of("w1", "w2", "w3")) {
            money.addMoney(id);
            addDefinitions(id);
            addOthers(id);
        }
        money.addStuck();
        atStripe = node.key(1, "read", "write", "operate");
        new ListedMoney(atStripe, day).addEntries(stripe);
        send("POST /v1/leaderboards/w1/seasons/1/end", "{}");
        send("POST /v1/leaderboards/w1/seasons/2/end", "{}");
        List.of("w1", "w2", "w3").forEach(user -> score("w3", user, 1));
        Await.untilAsserted(() -> http.get("/v1/webhooks/w1/deliveries").has("/deliveries/2/delivery_id", "1"));
    }

    @AfterAll
    static void stop() {
        node.close();
        stripe.close();
    }

    private static void addDefinitions(String id) {
        CollectionsIT.BODIES.forEach((path, body) -> {
            if (path.endsWith("{name}")) {
                send("PUT " + path.replace("{name}", id), body.formatted(id));
            }
        });
        http.send("PUT", "/metrics/job/" + id, "text/plain", "pushed 1\n").expect(200);
        for (String path : List.of("/v1/hotels/{hotel_id}", "/v1/users/{user_id}", "/v1/businesses/{business_id}")) {
            send(
                    "PUT " + path.replaceAll("[{].*", id),
                    DescribedRoute.of("put", path, paths.get(path).get("put")).body());
        }
        node.key(0, "read");
    }

    private static void addOthers(String id) {
        send("PUT /v1/users/w1/friends/f" + id, "{}");
        send("POST /v1/businesses/" + id + "/owner", "{'owner':'w1'}");
        send("PUT /v1/hotels/w1/room-types/" + id, "{'name':'D','rooms':9,'guests':2,'rate':'9.00'}");
        money.draft("w1", "w1");
        send("PUT /v1/webhooks/" + id, "{'url':'" + http.base() + "/nowhere','events':['shop.opened']}");
        send("POST /v1/webhooks/announcements", "{'message_id':'" + id + "','event':'shop.opened','data':{}}");
        send("PUT /v1/topics/" + id, "{'partitions':2,'max_deliveries':1}");
        send("POST /v1/topics/w1/messages", "{'messages':[{'value':'v'}]}");
        String receipt = send(
                        "POST /v1/groups/" + id + "/poll", "{'member':'m','topics':['w1'],'limit':1,'wait_ms':9000}")
                .at("/messages/0/receipt");
        send("POST /v1/groups/" + id + "/nack", "{'receipts':['" + receipt + "']}");
        send("POST /v1/leaderboards", "{'id':'" + id + "','partition':'hash'}");
        score("w1", "w1", 1);
        score("w1", id, 1);
        send(
                "POST /v1/leaderboards/w1/users/" + id + "/revoke",
                "{'reason':'bot','from':'" + score("w1", id, 9) + "'}");
    }

    @Test
    void everyListContinuesFromACursorThatReleasedClientsAccept() {
        List<String> lists = paths.propertyStream()
                .map(Map.Entry::getKey)
                .filter(path -> parameters(path).contains("cursor"))
                .toList();
        assertTrue(lists.size() >= 43, lists::toString);
        assertAll(lists.stream().map(path -> () -> {
            if (path.endsWith("/stuck")) {
                // An item is not stuck during its retry, so a walk that meets one starts again.
                Await.untilAsserted(() -> walk(path));
            } else {
                walk(path);
            }
        }));
    }

    private static void walk(String path) {
        String list = path.replaceAll("[{]\\w+[}]", "w1") + "?";
        Optional<String> filter =
                parameters(path).stream().filter(FILTERS::containsKey).findFirst();
        String query = list
                + required(path)
                + filter.map(name -> name + "=" + FILTERS.get(name).get(0) + "&")
                        .orElse("");
        JsonNode first = page(query + "limit=1");
        assertTrue(first.get("next_cursor").isTextual(), path + " needs more items: " + first);
        List<String> whole = rest(query + "limit=100", page(query + "limit=100"));
        released.assertAccept(path, first);
        assertEquals(whole, rest(query + "limit=2", first), path);
        if (path.matches(KEY_ONLY)) {
            return;
        }
        assertEquals(whole, rest(list + "limit=1", first), path);
        if (filter.isPresent() && !path.matches(FILTERS_IN_KEY) && !path.matches(OF_POSITIONS)) {
            http.get(list + filter.get() + "=" + FILTERS.get(filter.get()).get(1) + cursor(first))
                    .expect(400)
                    .has("/code", "invalid-field");
            http.get("/v1/sellers?limit=1" + cursor(first)).expect(400);
        }
    }

    @Test
    void everySearchPagesThroughItsMatchesAndShowsNoOtherTenant() {
        List<String> lists = paths.propertyStream()
                .filter(path -> path.getValue().at("/get/description").asText().contains("search="))
                .map(Map.Entry::getKey)
                .toList();
        assertEquals(12, lists.size(), lists::toString);
        Client stranger = node.key(7, "read", "operate");
        assertAll(lists.stream().map(path -> () -> {
            String member = path.substring("/v1/".length());
            String query = path + "?search="
                    + Map.of("reservations", "a@ex")
                            .getOrDefault(
                                    member,
                                    member.equals("keys")
                                            ? page(path).at("/keys/0/name").asText()
                                            : "W");
            List<String> whole = items(page(query));
            assertTrue(whole.size() >= 3, query + whole);
            assertEquals(0, page(path + "?search=nobody").get(member).size(), path);
            assertEquals(
                    member.equals("keys") ? 1 : 0,
                    stranger.get(query).expect(200).json().get(member).size(),
                    path);
            if (parameters(path).contains("cursor")) {
                JsonNode first = page(query + "&limit=1");
                assertEquals(1, first.get(member).size(), path);
                assertEquals(whole, rest(query + "&limit=2", first), path);
                assertEquals(
                        1 + whole.size(),
                        http.send("GET", query, "", "Accept", "text/csv")
                                .body()
                                .lines()
                                .count(),
                        path);
            }
        }));
    }

    @Test
    void theTotalsOfGroupsHaveTheLagOfEach() {
        int lag = Stream.of("w1", "w2", "w3")
                .flatMap(group -> page("/v1/groups/" + group).findValues("lag").stream())
                .mapToInt(JsonNode::asInt)
                .sum();
        assertTrue(lag > 0);
        http.get("/v1/groups?only=totals").has("/totals/count", "3").has("/totals/lag", "" + lag);
    }

    @Test
    void aSearchFindsTheFewAmongThousandsWithinThePrefixOfItsKey() {
        Client app = node.key(8, "read", "write", "operate", "score");
        send(app, "POST /v1/leaderboards", "{'id':'cup','partition':'hash'}");
        IntStream.range(0, 2_400).parallel().forEach(i -> {
            String name = "'name':'Ann " + (i % 200 == 199 ? "Müller'" : "Lee'");
            send(app, "PUT /v1/users/u" + i, "{" + name + "}");
            send(app, "PUT /v1/accounts/u" + i, "{'currency':'USD','metadata':{" + name + "}}");
            send(app, "POST /v1/leaderboards/cup/scores", "{'user':'u" + i + "','delta':1," + name + "}");
        });
        for (String list : List.of("users", "accounts", "players")) {
            JsonNode all = app.get("/v1/" + list + "?search=muller").expect(200).json();
            assertEquals(12, all.get(list).size(), list);
            assertTrue(all.get("next_cursor").isNull(), list);
        }
        Client limited = node.key(8, "wallet:read:u23", "leaderboards:read:league");
        limited.get("/v1/accounts?search=muller").expect(403);
        limited.get("/v1/players?search=muller").expect(403);
        assertEquals(
                List.of("u2399"),
                limited.get("/v1/accounts?search=muller&prefix=u23").json().findValuesAsText("account_id"));
        limited.get("/v1/players?search=muller&prefix=league").expect(200).has("/players/0/user", "");
        app.get("/v1/players?cursor=2-x").expect(400);
    }

    @Test
    void aCursorOfTransfersKeepsItsAccountBesideAnotherStartTime() {
        String query = "/v1/transfers?account_id=w1&from=2020-01-01T00:00:00Z";
        JsonNode first = page(query + "&limit=1");

        assertEquals(items(page(query)), rest("/v1/transfers?limit=1&from=2020-01-01T00:00:01Z", first));
        http.get("/v1/transfers?limit=1" + cursor(first) + ",999999999:10").expect(400);
        http.get("/v1/transfers?limit=1" + cursor(first) + "x").expect(400);
    }

    @Test
    void aStreamGoesOnWithTheFiltersOfItsCursor() {
        JsonNode first = page("/v1/events?limit=1&types=transfer.succeeded&account_id=w1");

        assertEquals("account_id=w1&types=hold.*&from=1:9", ListPages.behind("types=hold.*" + cursor(first), "1:9"));
    }

    @Test
    void aCursorWithoutRoomForItsFiltersAsksForThem() {
        String prefix = "l".repeat(120);
        List.of("1", "2").forEach(end -> send("PUT /v1/users/" + prefix + end, "{}"));
        String query = "/v1/users?limit=1&prefix=" + prefix;
        JsonNode first = page(query);

        released.assertAccept("/v1/users", first);
        assertEquals(2, rest(query, first).size());
        http.get("/v1/users?limit=1" + cursor(first)).expect(400);
    }

    private static String required(String path) {
        return switch (path.substring(path.lastIndexOf('/'))) {
            case "/nearby" -> "latitude=48.21&longitude=16.37&";
            case "/within" -> "bbox=16,48,17,49&";
            case "/payment-volume" -> "from=2020-01-01T00:00:00Z&";
            case "/inventory" -> "from=" + day + "&to=" + day.plusDays(3) + "&";
            case "/reservations" -> path.contains("{") ? "date=" + day + "&" : "";
            default -> "";
        };
    }

    @Test
    void aNewLeaderAndTheEndOfTheSeasonDoNotShiftThePagesOfRanks() {
        for (String board : List.of("single", "hash")) {
            String list = "/v1/leaderboards/" + board;
            send("POST /v1/leaderboards", "{'id':'%1$s','partition':'%1$s'}".formatted(board));
            for (int i = 0; i < 9; i++) {
                score(board, "p" + i, 1 + i / 4);
            }
            List<String> whole = items(page(list));
            JsonNode first = page(list + "?limit=2");
            score(board, "leader", 99);
            send("POST " + list + "/seasons/1/end", "{}");
            assertEquals(whole, rest(list + "?limit=2", first));
        }
    }

    @Test
    void aNewReportDoesNotShiftThePagesOfAHistoryWhoseCursorFitsNoOtherUser() {
        List.of("a", "a", "a", "b").forEach(user -> score("w2", user, 1));
        String list = "/v1/leaderboards/w2/users/a/history";
        List<String> whole = items(page(list));
        JsonNode first = page(list + "?limit=1");
        score("w2", "a", 1);
        assertEquals(whole, rest(list + "?limit=1", first));
        assertTrue(http.get(list.replace("/a/", "/b/") + "?limit=1" + cursor(first))
                        .status()
                >= 400);
    }

    @Test
    void aListGoesOnAfterItsLastItemIsDeletedAndFromAPlainId() {
        List.of("d2", "d1", "d4", "d3").forEach(id -> send("PUT /v1/users/" + id, "{}"));
        JsonNode first = page("/v1/users?prefix=d&limit=1");
        send("DELETE /v1/users/d1", "");
        send("DELETE /v1/users/d2", "");
        for (String query : List.of("limit=9" + cursor(first), "prefix=d&cursor=d1")) {
            assertEquals(List.of("d3", "d4"), page("/v1/users?" + query).findValuesAsText("user_id"));
        }
    }

    /** The items of {@code first} and of all pages after it. */
    private static List<String> rest(String query, JsonNode first) {
        List<String> all = new ArrayList<>(items(first));
        for (JsonNode page = first; !page.get("next_cursor").isNull(); ) {
            page = page(query + cursor(page));
            all.addAll(items(page));
            assertTrue(all.size() < 1_000, query);
        }
        return all;
    }

    private static JsonNode page(String target) {
        return (target.startsWith("/v1/psp/") ? atStripe : http)
                .send("GET", target, "", "Accept", "application/json")
                .expect(200)
                .json();
    }

    private static String cursor(JsonNode page) {
        return "&cursor=" + URLEncoder.encode(page.get("next_cursor").asText(), StandardCharsets.UTF_8);
    }

    private static List<String> parameters(String path) {
        return paths.get(path)
                .at("/get/parameters")
                .valueStream()
                .filter(one -> one.path("in").asText().equals("query"))
                .map(one -> one.path("name").asText())
                .toList();
    }

    private static String score(String board, String user, int delta) {
        return send("POST /v1/leaderboards/" + board + "/scores", "{'user':'" + user + "','delta':" + delta + "}")
                .at("/position");
    }

    private static Got send(String request, String body) {
        return send(http, request, body);
    }

    static Got send(Client client, String request, String body) {
        String[] words = request.split(" ", 2);
        Got answer = client.send(words[0], words[1], "application/json", body.replace('\'', '"'));
        assertTrue(answer.status() < 300, request + answer.body());
        return answer;
    }
}
