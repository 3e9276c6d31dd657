package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.WallClock;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tenant says what the tokens of its users may touch. Each test has a tenant of its own. */
@Tag("platform")
class TokenRightsIT {
    private static final AtomicInteger TENANTS = new AtomicInteger();
    private static final String BOARDS = "/v1/leaderboards";
    private static final String CAFE = "{'name':'C','latitude':1,'longitude':1%s}";

    @TempDir
    private static Path data;

    private static KeyedNode node;

    private final Client key = node.key(TENANTS.incrementAndGet(), "read", "write", "operate");
    private final Client phone = node.token(key, "user=42");

    @BeforeAll
    static void start() throws IOException {
        node = new KeyedNode(
                data, launch -> launch.with("groups.live.partitions=2").at(WallClock.onAnOrdinaryDay()));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void eachErasureTakesWhatIsMarkedForItAndNamesTheRest() throws IOException {
        board("players", ",'members_are_users':true");
        board("plain", "");
        board("guilds", ",'members_are_users':false,'partition':'hash'");
        board("secret", ",'readable_by_tokens':false");
        redis("ZADD banned 1 42");
        send(key, "PUT " + BOARDS + "/banned/settings", "{'tie':'shared'}").expect(200);
        String from = send(key, "POST " + BOARDS + "/plain/scores", "{'user':'42','delta':9}")
                .at("/position");
        send(key, "POST " + BOARDS + "/plain/users/42/revoke", "{'from':'" + from + "','reason':'bot'}")
                .expect(200);

        assertEquals("[plain, players] [banned, guilds]", erase(phone));

        key.get(BOARDS + "/secret/users/42").expect(404);
        key.get(BOARDS + "/plain/revocations").has("/entries/0/user", "42");
        assertEquals("[banned] [guilds]", erase(key));
        key.get(BOARDS + "/guilds/users/42").expect(200);
        key.get(BOARDS + "/plain/revocations").has("/entries/0/user", "");
    }

    @Test
    void theTenantsDefaultsHoldForRedisKeysThatHaveNoMark() throws IOException {
        redis("ZADD a 1 42", "ZADD b 1 42");
        board("made", "");
        send(key, "PUT " + BOARDS + "/b/settings", "{'readable_by_tokens':true,'members_are_users':false}")
                .expect(200);
        phone.get(BOARDS + "/a").expect(200);

        settings("{'redis_readable_by_tokens':false}");
        settings("{'redis_members_are_users':true}").has("/redis_readable_by_tokens", "false");

        assertEquals(
                List.of(403, 200, 200),
                Stream.of("a", "b", "made")
                        .map(id -> phone.get(BOARDS + "/" + id).status())
                        .toList());
        assertEquals("[made] [b]", erase(phone));
        key.get(BOARDS + "/a/users/42").expect(404);
        settings("{'redis_readable_by_tokens':null}").has("/redis_readable_by_tokens", "true");
    }

    @Test
    void aSkippedRedisKeyKeepsItsRevocations() throws IOException {
        settings("{'redis_members_are_users':false}");
        redis("ZADD items 1 42");
        String from = send(key, "POST " + BOARDS + "/items/scores", "{'user':'42','delta':9}")
                .at("/position");
        send(key, "POST " + BOARDS + "/items/users/42/revoke", "{'from':'" + from + "','reason':'bot'}")
                .expect(200);

        assertEquals("[] [items]", erase(key));

        key.get(BOARDS + "/items/revocations").has("/entries/0/user", "42");
    }

    @Test
    void aScoreThatReplacesATotalGetsAWarning() {
        board("sum", "");

        send(key, "POST " + BOARDS + "/sum/scores", "{'user':'42','delta':5}").has("/warning", "");
        assertTrue(send(key, "POST " + BOARDS + "/sum/scores", "{'user':'42','score':5}")
                .at("/warning")
                .contains("delta"));
    }

    @Test
    void aMarkDoesNotTakeTheExpiryOfAKey() throws IOException {
        redis("ZADD day 1 42", "EXPIRE day 900");

        send(key, "PUT " + BOARDS + "/day/settings", "{'readable_by_tokens':false}")
                .expect(400);
    }

    @Test
    void aCursorFromBeforeAKeyGainedDecimalsIsRefused() throws IOException {
        redis("ZADD laps 3 a", "ZADD laps 2 b", "ZADD laps 1 c");
        String first = BOARDS + "/laps?limit=1";
        String old = key.get(first).at("/next_cursor");

        redis("ZADD laps 0.5 d");

        key.get(first + "&cursor=" + old).expect(400);
        key.get(first + "&cursor=" + key.get(first).at("/next_cursor")).has("/entries/0/user", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'single'", "'hash'", "'range','ranges':[5]"})
    void noTokenReadsALeaderboardThatIsOnlyForKeys(String partition) {
        board("shut", ",'readable_by_tokens':false,'partition':" + partition);
        Client page = node.token(key, "path=/v1");
        List<String> reads = List.of(
                "", "/settings", "/seasons", "/users/42", "/users/42/around", "/view?user=42", "/users/42/friends");

        for (Client token : List.of(phone, page)) {
            reads.forEach(read -> token.get(BOARDS + "/shut" + read).expect(403));
            token.send("GET", BOARDS + "/shut/live?user=42", "", "Accept", "text/event-stream")
                    .expect(403);
        }
        for (String list : List.of(BOARDS, "/v1/players", "/v1/users/42/scores")) {
            assertFalse(page.get(list).expect(200).body().contains("shut"), list);
            assertTrue(key.get(list).body().contains("shut"), list);
        }
        assertFalse(export(phone, "42").contains("shut"));
        assertTrue(export(key, "42").contains("shut"));

        send(key, "PUT " + BOARDS + "/shut/settings", "{'readable_by_tokens':null}")
                .expect(200);
        Await.untilAsserted(
                () -> reads.forEach(read -> phone.get(BOARDS + "/shut" + read).expect(200)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"single", "hash"})
    void anOpenStreamEndsItsNewsWhenItsLeaderboardIsShut(String partition) throws Exception {
        board("live", ",'partition':'" + partition + "'");
        HttpRequest request = HttpRequest.newBuilder(phone.base().resolve(BOARDS + "/live/live?user=42"))
                .headers("Authorization", "Bearer " + phone.key())
                .build();
        try (Stream<String> lines =
                phone.http().send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> news = lines.filter(line -> line.matches(".*\"op\":\"(top|deleted)\".*"))
                    .iterator();
            assertTrue(news.next().contains("top"));

            send(key, "PUT " + BOARDS + "/live/settings", "{'readable_by_tokens':false}")
                    .expect(200);
            send(key, "POST " + BOARDS + "/live/scores", "{'user':'other','delta':9}")
                    .expect(200);

            assertEquals("data: {\"op\":\"deleted\"}", news.next());
        }
    }

    @Test
    void aTenantSwitchesSelfErasureOff() {
        settings("{'self_erasure':false}");

        phone.post("/v1/users/42/erase", "{}").expect(403);
        phone.delete("/v1/users/42").expect(403);

        key.post("/v1/users/42/erase", "{}").expect(200);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {"/v1/users/42|{'name':'C'%s}", "/v1/businesses/cafe|" + CAFE})
    void aTokenRemovesOnlyItsOwnMetadata(String path, String body) {
        BiFunction<Client, String, Got> put =
                (client, members) -> send(client, "PUT " + path, body.formatted(",'metadata':{" + members + "}"));
        put.apply(key, "'plan':'paid','Rating':'2'").expect(201);
        send(key, "POST /v1/businesses/cafe/owner", "{'owner':'42'}");

        put.apply(phone, "'wifi':'yes','plan':'paid','Rating':'2'").expect(200);
        assertEquals("{'Rating':'2','plan':'paid'}", metadata(send(phone, "PUT " + path, body.formatted(""))));
        put.apply(phone, "'rating':'5'").expect(403);

        Client ofPath = node.token(key, "scope=read+write&path=" + path);
        put.apply(ofPath, "'rating':'5'").expect(403);
        assertEquals("{'Rating':'2','plan':'paid'}", metadata(put.apply(ofPath, "")));

        settings("{'protected_metadata':['plan']}");
        put.apply(phone, "'plan':'gold'").expect(403);
        assertEquals(
                "{'Rating':'5','plan':'paid','wifi':'no'}", metadata(put.apply(phone, "'Rating':'5','wifi':'no'")));
        // when a key repeats what the user has written, it becomes the key's
        put.apply(key, "'Rating':'5','plan':'paid','wifi':'no'").expect(200);
        assertEquals("{'Rating':'5','plan':'paid','wifi':'no'}", metadata(put.apply(phone, "")));
    }

    /** The examples of the routes name the user u1. The token is that of another user, and then that of u1. */
    @Test
    void noRouteLetsATokenChangeWhatBelongsToAnother() {
        List<DescribedRoute> routes = DescribedRoute.of(key.get("/openapi.json").json());
        send(key, "PUT /v1/places/settings", "{'businesses_per_user':3}").expect(200);
        for (String user : List.of("u1", "u2", "bystander")) {
            send(key, "PUT /v1/users/" + user, "{'name':'N','metadata':{'plan':'paid'}}")
                    .expect(201);
            send(key, "PUT /v1/accounts/" + user, "{'currency':'USD'}").expect(201);
        }
        send(key, "PUT /v1/users/u2/friends/bystander", "{}").expect(201);
        send(key, "PUT /v1/businesses/cafe-central", CAFE.formatted(",'metadata':{'plan':'paid'}"))
                .expect(201);
        send(key, "POST /v1/businesses/cafe-central/owner", "{'owner':'bystander'}")
                .expect(200);
        board("chess", ",'members_are_users':false");
        send(key, "POST " + BOARDS + "/chess/scores", "{'user':'u1','delta':3}").expect(200);
        Supplier<String> ofOthers = () -> export(key, "bystander")
                + Stream.of(
                                "/v1/users/u2",
                                "/v1/accounts",
                                "/v1/businesses/cafe-central",
                                BOARDS,
                                BOARDS + "/chess",
                                "/v1/user-settings",
                                "/v1/places/settings")
                        .map(path -> key.get(path).expect(200).body())
                        .toList();

        for (String user : List.of("42", "u1")) {
            Supplier<String> watched = () -> ofOthers.get() + (user.equals("u1") ? "" : export(key, "u1"));
            String before = watched.get();
            int served = 0;
            for (DescribedRoute route : routes) {
                if (!route.method().equals("GET")) {
                    served += route.send(node.token(key, "user=" + user)).status() < 300 ? 1 : 0;
                    assertEquals(before, watched.get(), user + ": " + route);
                }
            }
            assertTrue(user.equals("42") || served >= 8, "u1 was served " + served);
        }
    }

    private void board(String id, String settings) {
        send(key, "POST " + BOARDS, "{'id':'" + id + "'" + settings + "}").expect(201);
        send(key, "POST " + BOARDS + "/" + id + "/scores", "{'user':'42','delta':1}")
                .expect(200);
    }

    private void redis(String... commands) throws IOException {
        try (Redis redis = new Redis(node.redisPort)) {
            redis.send("AUTH " + key.key());
            redis.send(List.of(commands)).forEach(reply -> assertEquals(":1", reply));
        }
    }

    private Got settings(String body) {
        return send(key, "PUT /v1/user-settings", body).expect(200);
    }

    private static String erase(Client client) {
        JsonNode answer = client.post("/v1/users/42/erase", "{}").expect(200).json();
        return (answer.path("changed_leaderboards") + " " + answer.path("skipped_leaderboards"))
                .replace("\"", "")
                .replace(",", ", ");
    }

    private static String export(Client client, String user) {
        StringBuilder all = new StringBuilder();
        for (String part = "0."; !part.isEmpty(); ) {
            JsonNode page = client.get("/v1/users/" + user + "/export?part=" + part)
                    .expect(200)
                    .json();
            all.append(page.path("data"));
            part = page.path("next_part").asText("");
        }
        // A statement closes at the time of its log.
        return all.toString().replaceAll("\"at\":\"[^\"]*\"", "");
    }

    private static String metadata(Got answer) {
        return answer.expect(200).json().path("metadata").toString().replace('"', '\'');
    }

    private static Got send(Client client, String route, String body) {
        String[] words = route.split(" ", 2);
        return client.send(words[0], words[1], "application/json", body.replace('\'', '"'));
    }
}
