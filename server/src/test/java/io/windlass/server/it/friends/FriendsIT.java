package io.windlass.server.it.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Friends see each other on the map, in three partitions. */
class FriendsIT {
    private static final String JSON = "application/json";

    @TempDir
    private static Path data;

    private static RunningServer server;
    private static Client http;

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(data)
                .with("groups.live.partitions=3")
                .with("friends.inactive.seconds=3")
                .asProcess()
                .startReady();
        http = server.client();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void friendsHearOfEachOtherAsTheyMove() throws Exception {
        befriend("ann", "ben");
        LivePhone ann = LivePhone.of(http, "ann");
        LivePhone ben = LivePhone.of(http, "ben");
        ann.moveTo(37.5, 127);
        assertEquals(0, ann.expect("snapshot", "").get("friends").size());
        ben.moveTo(37.51, 127);
        // then
        JsonNode near = ben.expect("snapshot", "").get("friends").get(0);
        assertEquals("ann", near.get("user").asText());
        assertEquals(1_112.3, near.get("distance_m").asDouble(), 0.1);
        JsonNode moved = ann.expect("moved", "ben");
        assertEquals(37.51, moved.get("latitude").asDouble());
        assertEquals(1_112.3, moved.get("distance_m").asDouble(), 0.1);
        // when
        ben.moveTo(37.6, 127);
        // then
        assertEquals("far", ann.expect("left", "ben").get("reason").asText());
        // when
        ann.send("{\"op\":\"radius\",\"miles\":10}");
        // then
        ann.expect("moved", "ben");
        assertEquals("inactive", ann.await("left", "ben").get("reason").asText());
    }

    @Test
    void whoHidesOrEndsTheFriendshipIsNotSeen() throws Exception {
        befriend("carl", "dora");
        report("carl", 10, 20);
        LivePhone dora = LivePhone.of(http, "dora");
        dora.moveTo(10, 20);
        dora.expect("snapshot", "");
        // when
        http.put("/v1/users/carl/friends/dora", "{\"precision\":\"off\"}").expect(200);
        // then
        assertEquals("ghost", dora.expect("left", "carl").get("reason").asText());
        // when
        http.put("/v1/users/carl/friends/dora", "{\"precision\":\"coarse\"}").expect(200);
        // then
        JsonNode coarse = dora.expect("moved", "carl");
        assertTrue(coarse.get("distance_m").asDouble() > 0, coarse.toString());
        // when
        http.send("DELETE", "/v1/users/dora/friends/carl", JSON, "").expect(200);
        // then
        assertEquals("ghost", dora.expect("left", "carl").get("reason").asText());
        http.send("DELETE", "/v1/users/dora/friends/carl", JSON, "")
                .problem(404, "not-friends", "not-executed", "later");
    }

    @Test
    void whoOnlyListensGetsEvents() throws Exception {
        befriend("eva", "finn");
        report("eva", -33, 151);
        HttpRequest request = HttpRequest.newBuilder(http.base().resolve("/v1/friends/live?user=eva"))
                .build();
        HttpResponse<Stream<String>> response =
                HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofLines());
        Iterator<String> events =
                response.body().filter(line -> line.startsWith("data: ")).iterator();
        assertEquals("data: {\"op\":\"snapshot\",\"friends\":[]}", events.next());
        report("finn", -33, 151.001);
        assertTrue(events.next().startsWith("data: {\"op\":\"moved\",\"user\":\"finn\","));
        Got nearby = http.get("/v1/users/finn/friends/nearby").expect(200);
        nearby.has("/friends/0/user", "eva").has("/friends/0/distance_m", "93.3");
    }

    @Test
    void locationsAreKeptAndDeleted() {
        report("gina", 1.5, 2.5);
        report("gina", 1.6, 2.5);
        Got kept = http.get("/v1/users/gina/locations").expect(200);
        assertEquals("application/geo+json", kept.header("Content-Type"));
        kept.has("/features/0/geometry/coordinates/1", "1.5");
        kept.has("/features/1/geometry/coordinates/1", "1.6");
        String last = kept.at("/features/1/properties/time");
        // when
        Got later = http.get("/v1/users/gina/locations?from=" + last).expect(200);
        // then
        assertEquals(1, later.json().get("features").size(), later.body());
        // when
        http.send("DELETE", "/v1/users/gina/locations", JSON, "").expect(200);
        // then
        Got deleted = http.get("/v1/users/gina/locations").expect(200);
        assertEquals(0, deleted.json().get("features").size(), deleted.body());
    }

    @Test
    void theUsersOfAllPartitionsAreListedByIdAndAnOldEditIsRefused() {
        List.of("list-d", "list-a", "list-c", "list-b")
                .forEach(user -> http.put("/v1/users/" + user, "{}").expect(201));
        // when
        Got first = http.get("/v1/users?prefix=list-&limit=3").expect(200);
        Got last = http.get("/v1/users?prefix=list-&cursor=" + first.at("/next_cursor"));
        // then
        assertEquals(List.of("list-a", "list-b", "list-c"), first.json().findValuesAsText("user_id"));
        assertEquals(List.of("list-d"), last.json().findValuesAsText("user_id"));
        String edit = "/v1/users/list-a?if_match="
                + http.get("/v1/users/list-a").header("ETag").replace("\"", "%22");
        http.put(edit, "{\"name\":\"A\"}").expect(200);
        http.put(edit, "{\"name\":\"B\"}").expect(412);
    }

    @Test
    void aThousandLocationsFitOneRequestAndABadOneIsNamed() {
        String one = "{\"user\":\"%s\",\"latitude\":37.5,\"longitude\":127.1,\"accuracy_m\":%d}";
        List<String> all = new ArrayList<>(Collections.nCopies(1_000, one.formatted("k".repeat(256), 12)));
        http.post("/v1/locations", "{\"locations\":" + all + "}").expect(200).has("/accepted", "1000");
        // when
        all.set(57, one.formatted("kim", Long.MAX_VALUE));
        // then
        http.post("/v1/locations", "{\"locations\":" + all + "}")
                .expect(400)
                .has("/errors/0/pointer", "/locations/57/accuracy_m");
    }

    @Test
    void aNewLeaderKnowsTheLastPlacesButThoseOfDeletedUsers(@TempDir Path place) throws Exception {
        String at = "{\"user\":\"%s\",\"latitude\":%s,\"longitude\":20}";
        try (RunningServer node = Launch.on(place).asProcess().startReady()) {
            Client client = node.client();
            client.put("/v1/users/ann/friends/ben", "{}").expect(201);
            for (String user : List.of("ann", "ben", "cy")) {
                client.post("/v1/locations", "{\"locations\":[" + at.formatted(user, 10) + "]}")
                        .expect(200);
                Await.until(() ->
                        client.get("/v1/users/" + user + "/locations").body().contains("Point"));
            }
            client.delete("/v1/users/cy").expect(200);
            client.put("/v1/users/ann/friends/cy", "{}").expect(201);
        }
        // when
        try (RunningServer node = Launch.on(place).startReady()) {
            // then
            Await.until(() ->
                    node.client().get("/v1/users/ann/friends/nearby").body().contains("ben"));
            assertEquals(
                    1,
                    node.client()
                            .get("/v1/users/ann/friends/nearby")
                            .json()
                            .get("friends")
                            .size());
            assertEquals(
                    0,
                    node.client()
                            .get("/v1/users/cy/locations")
                            .json()
                            .get("features")
                            .size());
        }
    }

    @Test
    @Tag("full")
    void aBackupHasTheLocations(@TempDir Path place) throws Exception {
        report("joe", 1.5, 2.5);
        http.get("/v1/users/joe/locations").expect(200);
        // when
        BackupProcess.copy(data, place.resolve("copy")).done();
        BackupProcess.verify(place.resolve("copy")).done();
        // then
        try (RunningServer restored = Launch.on(place.resolve("copy"))
                .with("groups.live.partitions=3")
                .startReady()) {
            Got kept = restored.client().get("/v1/users/joe/locations").expect(200);
            kept.has("/features/0/geometry/coordinates/1", "1.5");
        }
    }

    @Test
    void metricsTellOfLiveConnections() throws Exception {
        befriend("kim", "leo");
        LivePhone kim = LivePhone.of(http, "kim");
        kim.moveTo(5, 5);
        kim.expect("snapshot", "");
        // when
        String metrics = http.get("/metrics").expect(200).body();
        // then
        assertTrue(metrics.matches("(?s).*\nwindlass_live_connections [1-9].*"), metrics);
        assertTrue(metrics.matches("(?s).*\nwindlass_live_messages_total [1-9].*"), metrics);
        assertTrue(metrics.contains("windlass_history_locations_total{result=\"kept\"}"), metrics);
        assertTrue(metrics.contains("table=\"friendships\""), metrics);
        assertTrue(metrics.matches("(?s).*\"1001\",type=\"Befriended\"} [1-9].*"), metrics);
        assertTrue(metrics.contains("{partition=\"1001\",type=\"FormatRaised\"}"), metrics);
    }

    @Test
    void whatIsWrongIsNamed() throws Exception {
        http.put("/v1/users/ann/friends/ann", "{}").problem(400, "same-user", "not-executed", "never");
        http.get("/v1/users/nobody").problem(404, "user-not-found", "not-executed", "later");
        http.get("/v1/users/nobody/friends/nearby").problem(404, "location-unknown", "not-executed", "later");
        http.post("/v1/locations", "{\"locations\":[{\"user\":\"u\",\"latitude\":91}]}")
                .problem(400, "invalid-field", "not-executed", "never");
        LivePhone phone = LivePhone.of(http, "hugo");
        phone.send("{\"op\":\"location\",\"latitude\":\"north\",\"longitude\":1}");
        JsonNode error = phone.expect("error", "");
        assertEquals("latitude", error.get("field").asText());
        phone.send("[]");
        assertEquals("malformed-json", phone.expect("error", "").get("code").asText());
    }

    @Test
    void aNodeThatStopsSendsItsClientsAway(@TempDir Path other) throws Exception {
        LivePhone phone;
        try (RunningServer stopping = Launch.on(other).startReady()) {
            phone = LivePhone.of(stopping.client(), "ida");
            assertEquals(0, stopping.terminate());
        }
        assertEquals("1012 the node stops: come back in 2 s", phone.closed());
    }

    private static void befriend(String one, String other) {
        http.put("/v1/users/" + one + "/friends/" + other, "{}").expect(201);
    }

    private static void report(String user, double latitude, double longitude) {
        http.post(
                        "/v1/locations",
                        "{\"locations\":[{\"user\":\""
                                + user
                                + "\",\"latitude\":"
                                + latitude
                                + ",\"longitude\":"
                                + longitude
                                + "}]}")
                .expect(200);
    }
}
