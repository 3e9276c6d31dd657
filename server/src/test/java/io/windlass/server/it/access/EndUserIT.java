package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One end user in all systems, on two partitions. */
@Tag("platform")
class EndUserIT {
    private static final String CAFE = "{'name':'%s','latitude':1,'longitude':1}";

    @TempDir
    private static Path data;

    private static KeyedNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new KeyedNode(
                data, launch -> launch.with("groups.money.partitions=2").with("groups.live.partitions=2"));
        send("PUT /v1/accounts/bank", "{'currency':'USD','kind':'external'}");
        send("PUT /v1/accounts/fees", "{'currency':'USD','kind':'system'}");
        send("PUT /v1/hotels/h", "{'name':'H','currency':'USD'}");
        send("PUT /v1/hotels/h/room-types/d", "{'name':'D','rooms':9,'guests':2,'rate':'9.00'}");
        List.of("single", "hash")
                .forEach(id -> send("POST /v1/leaderboards", "{'id':'%1$s','partition':'%1$s'}".formatted(id)));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void theExportHasEverySystemAndTheErasureLeavesOnlyTheLedger() {
        String user = "/v1/users/a%7Cb%20c";
        send("PUT /v1/accounts/a%7Cb%20c", "{'currency':'USD'}");
        send("POST /v1/transfers", Bodies.transfer("bank", "a|b c", "1.00", "in-ledger"));
        send("PUT " + user, "{'name':'own-name'}");
        IntStream.rangeClosed(100, 200).forEach(i -> send("PUT " + user + "/friends/own-friend" + i, "{}"));
        send("POST " + user + "/friends/own-foe/block", "{}");
        send("POST /v1/locations", "{'locations':[{'user':'a|b c','latitude':12.345,'longitude':1}]}");
        send("POST /v1/leaderboards/single/scores", "{'user':'a|b c','score':1,'metadata':{'m':'own-run'}}");
        send("POST /v1/leaderboards/single/seasons/1/end", "{}");
        send("POST /v1/leaderboards/hash/scores", "{'user':'a|b c','score':1,'name':'own-nick'}");
        send("PUT /v1/businesses/own-cafe", CAFE.formatted("C"));
        send("POST /v1/businesses/own-cafe/owner", "{'owner':'a|b c'}");
        String stay = draft("a|b c");
        Client phone = node.token(node.owner(), "user=a%7Cb%20c");
        List<String> own = List.of(
                "own-name", "own-friend200", "own-foe", ",12.345", "own-run", "own-nick", "own-cafe", "own-guest");
        assertEquals(own, own.stream().filter(export(phone, user)::contains).toList());

        node.key(0, "read", "write").post(user + "/erase", "{}").expect(403);
        send("POST " + user + "/erase", "{}");

        phone.get(user).expect(401);
        String rest = export(node.owner(), user)
                + node.owner().get("/v1/reservations/" + stay).body();
        assertEquals(List.of(), own.stream().filter(rest::contains).toList());
        assertTrue(rest.contains("in-ledger"), rest);
    }

    @Test
    void aGuestCannotEraseItselfWhileItHasAStayOrIsOwedMoney() {
        send("PUT /v1/accounts/lodger", "{'currency':'USD'}");
        send("PUT /v1/accounts/heir", "{'currency':'USD'}");
        send("POST /v1/transfers", Bodies.transfer("bank", "lodger", "9.00", "for-a-night"));
        send("PUT /v1/businesses/lodge", CAFE.formatted("L"));
        send("POST /v1/businesses/lodge/owner", "{'owner':'lodger'}");
        String stay = draft("lodger");
        send("POST /v1/reservations", "{'reservation_id':'" + stay + "','account_id':'lodger'}");
        Client phone = node.token(node.owner(), "user=lodger");

        phone.post("/v1/users/lodger/erase", "{}").expect(403);
        send("POST /v1/accounts/lodger/close", "{}");
        send("POST /v1/reservations/" + stay + "/cancel", "{'by':'hotel'}");
        phone.post("/v1/users/lodger/erase", "{}").expect(403);
        phone.get("/v1/reservations/" + stay).has("/guest/name", "own-guest");
        node.owner().get("/v1/businesses/lodge/owner").has("/owner", "lodger");

        draft("lodger");
        send("POST /v1/reservations/" + stay + "/refund", "{'account_id':'heir'}");
        Await.untilAsserted(() -> phone.get("/v1/reservations/" + stay).has("/refund_status", "SUCCEEDED"));
        phone.post("/v1/users/lodger/erase", "{}").expect(200);
        assertTrue(node.owner().get("/v1/audit/actions").body().contains("/v1/users/lodger/erase"));
    }

    @Test
    void anErasureHidesTheUsersEarlierRevocationsOnEveryPage() {
        for (String id : List.of("single", "hash")) {
            String board = "/v1/leaderboards/" + id;
            List.of("gone", "kept1", "gone", "gone", "kept2", "gone").forEach(user -> revoke(board, user));
            send("POST /v1/users/gone/erase", "{}");

            Got first = node.owner().get(board + "/revocations?limit=1").has("/entries/0/user", "kept2");
            node.owner()
                    .get(board + "/revocations?limit=1&cursor=" + first.at("/next_cursor"))
                    .has("/entries/0/user", "kept1");
            assertFalse(
                    node.owner().get(board + "/revocations").expect(200).body().contains("gone"));

            revoke(board, "gone");
            node.owner()
                    .get(board + "/revocations")
                    .has("/entries/0/user", "gone")
                    .has("/entries/1/user", "kept2");
        }
    }

    private static void revoke(String board, String user) {
        String position = send("POST " + board + "/scores", "{'user':'%s','score':1}".formatted(user))
                .at("/position");
        send("POST " + board + "/users/" + user + "/revoke", "{'from':'%s','reason':'aimbot'}".formatted(position));
    }

    @Test
    void aUserNamedLikeAnAccountOfTheOperatorReadsNothingOfIt() {
        String stay = draft("guest");
        send("POST /v1/reservations", "{'reservation_id':'" + stay + "','account_id':'bank'}");
        for (String name : List.of("bank", "fees")) {
            Client phone = node.token(node.owner(), "user=" + name);
            for (String path : List.of("", "/balance", "/statement", "/explain")) {
                phone.get("/v1/accounts/" + name + path).expect(404);
            }
            phone.get("/v1/events?account_id=" + name).expect(404);
            phone.send("GET", "/v1/events?account_id=" + name, "", "Accept", "text/event-stream")
                    .expect(404);
            new OpenSocket(phone, "/v1/stream")
                    .ask("{\"op\":\"subscribe\",\"id\":\"1\",\"account_id\":\"" + name + "\"}", "account-not-found");
            phone.get("/v1/reservations?account_id=" + name).expect(200).has("/reservations/0/status", "");
            assertFalse(export(phone, "/v1/users/" + name).contains("USD"));
        }
    }

    @Test
    void aStreamWaitsForItsAccountAndGoesOnOnlyIfThatIsACustomers() throws Exception {
        for (String kind : List.of("customer", "system")) {
            String name = "later-" + kind;
            Client phone = node.token(node.owner(), "user=" + name);
            String events = "/v1/events?account_id=" + name;
            String cut = phone.send("GET", events, "", "Accept", "application/json")
                    .expect(200)
                    .has("/waiting", "true")
                    .at("/cut");
            HttpRequest stream = HttpRequest.newBuilder(phone.base().resolve(events + "&from=now"))
                    .headers("Authorization", "Bearer " + phone.key(), "Accept", "text/event-stream")
                    .build();
            var response = phone.http().send(stream, HttpResponse.BodyHandlers.ofLines());
            assertEquals(200, response.statusCode());

            send("PUT /v1/accounts/" + name, "{'currency':'USD','kind':'" + kind + "'}");

            try (Stream<String> lines = response.body()) {
                assertEquals(kind.equals("customer"), reaches(lines, "account.opened"), kind);
            }
            Got next = phone.send("GET", events + "&from=" + cut, "", "Accept", "application/json");
            assertEquals(kind.equals("customer") ? "account.opened" : "", next.at("/events/0/type"));
        }
    }

    /** Whether a stream gives a text before the node ends it. */
    private static boolean reaches(Stream<String> lines, String text) {
        try {
            return lines.anyMatch(line -> line.contains(text));
        } catch (UncheckedIOException reset) {
            return false;
        }
    }

    @Test
    void aBusyUserExhaustsOnlyItsOwnRate() {
        Client busy = node.token(node.owner(), "user=busy").plain();
        busy.post("/v1/users/busy/rate", "{\"rate\":99}").expect(403);
        send("POST /v1/users/busy/rate", "{'rate':1}").has("/rate", "1");

        Await.until(() -> busy.get("/v1/hotels").status() == 429);
        node.token(node.owner(), "user=calm").plain().get("/v1/hotels").expect(200);
    }

    @Test
    void onlyTheOwnerEditsABusinessAndAnImportKeepsTheOwner() {
        Client phone = node.token(node.owner(), "user=host");
        String edit = CAFE.formatted("New").replace('\'', '"');
        phone.put("/v1/businesses/inn", edit).expect(403);
        send("PUT /v1/businesses/inn", edit);
        phone.post("/v1/businesses/inn/owner", "{\"owner\":\"host\"}").expect(403);
        send("POST /v1/businesses/inn/owner", "{'owner':'host'}");
        send("PUT /v1/businesses/inn", CAFE.formatted("Old"));

        phone.send("PUT", "/v1/businesses/inn", edit, "If-Match", "*")
                .expect(200)
                .has("/name", "New");
        node.token(node.owner(), "user=rival").put("/v1/businesses/inn", edit).expect(403);
        send("POST /v1/businesses/inn/owner", "{'owner':null}");
        phone.put("/v1/businesses/inn", edit).expect(403);
    }

    @Test
    void aUserReadsTheRanksOfFriendsButNotOfThoseItHasInvited() {
        Client phone = node.token(node.owner(), "user=p1");
        send("PUT /v1/users/p1/friends/p2", "{}");
        phone.post("/v1/users/p1/friends/p3/invite", "{}").has("/state", "invited");
        for (String board : List.of("/v1/leaderboards/single", "/v1/leaderboards/hash")) {
            IntStream.of(1, 2, 3)
                    .forEach(i -> send("POST " + board + "/scores", "{'user':'p" + i + "','score':" + i + "}"));

            assertEquals(
                    List.of("p2", "p1"),
                    phone.get(board + "/users/p1/friends").expect(200).json().findValuesAsText("user"));
            phone.get(board + "/users/p2/friends").expect(403);
        }
    }

    @Test
    void anUnknownAccuracyIsTakenAndAPointBeyondTheRetentionIsNotReturned() {
        for (String member : List.of("'accuracy_m':null", "'accuracy_m':-1", "'time':'2020-01-01T00:00:00Z'")) {
            send("POST /v1/locations", "{'locations':[{'user':'walker','latitude':1,'longitude':1," + member + "}]}");
        }

        assertEquals(
                List.of("0", "0"),
                node.owner().get("/v1/users/walker/locations").json().findValuesAsText("accuracy_m"));
    }

    private static String draft(String user) {
        LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(9);
        String body = "{'hotel_id':'h','room_type':'d','check_in':'%s','check_out':'%s','user':'%s',"
                + "'guest':{'name':'own-guest','email':'a@example.org'}}";
        return send("POST /v1/reservations/draft", body.formatted(day, day.plusDays(1), user))
                .at("/reservation_id");
    }

    static String export(Client client, String user) {
        StringBuilder all = new StringBuilder();
        String part = "0.";
        while (!part.equals("null")) {
            Got page = client.get(user + "/export?part=" + URLEncoder.encode(part, StandardCharsets.UTF_8))
                    .expect(200);
            all.append(page.body());
            part = page.at("/next_part");
        }
        return all.toString();
    }

    private static Got send(String route, String body) {
        String[] words = route.split(" ", 2);
        Got answer = node.owner().send(words[0], words[1], "application/json", body.replace('\'', '"'));
        assertTrue(answer.status() < 300, answer::body);
        return answer;
    }
}
