package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.windlass.server.it.harness.Browser;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A booking site on a node with keys: its guests have tokens, and its staff edit the catalogue. */
@Tag("hotel")
class BookingSiteIT {
    private static final String HOTEL = "/v1/hotels/h1";
    private static final String ROOM = "{\"name\":\"Double\",\"rooms\":5,\"guests\":2,\"rate\":\"%d\"}";

    @TempDir
    private static Path data;

    private static KeyedNode node;
    private static Client ann;

    @BeforeAll
    static void start() throws IOException {
        node = new KeyedNode(data, launch -> launch);
        node.owner().put(HOTEL, "{\"name\":\"Harbour\",\"currency\":\"USD\"}").expect(201);
        node.owner().put(HOTEL + "/room-types/double", ROOM.formatted(120)).expect(201);
        ann = node.token(node.owner(), "user=ann");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    @Tag("full")
    void theScriptOfTheManualBooksWithAUsersToken(@TempDir Path profile) throws IOException {
        try (Browser browser = new Browser(profile)) {
            runScript("hotel.md", browser);

            browser.arrive("document.querySelector('[name=card_number]') !== null");
        }
        node.owner()
                .get("/v1/reservations?email=ann@example.org")
                .has("/reservations/0/status", "PENDING")
                .has("/reservations/0/total", "360.00");
    }

    @Test
    @Tag("full")
    void theScriptOfTheManualFindsOpenBusinessesWithAUsersToken(@TempDir Path profile) throws IOException {
        String bar = "{\"name\":\"%s\",\"latitude\":48.2079,\"longitude\":16.3713,\"hours\":\"%s\"}";
        node.owner().put("/v1/businesses/a", bar.formatted("Shut", "closed")).expect(201);
        node.owner().put("/v1/businesses/b", bar.formatted("<b>Loos", "24/7")).expect(201);
        try (Browser browser = new Browser(profile)) {
            runScript("places.md", browser);

            browser.await("document.querySelector('li')?.textContent === '<b>Loos, 188 m'");
        }
        ann.get("/v1/businesses/a").expect(200);
        ann.delete("/v1/businesses/a").expect(403);
    }

    @Test
    @Tag("full")
    void theScriptOfTheManualShowsFriendsWithAUsersToken(@TempDir Path profile) throws IOException {
        node.owner().put("/v1/users/ann/friends/ben", "{}").expect(201);
        String ben = "{\"locations\":[{\"user\":\"ben\",\"latitude\":%s,\"longitude\":127}]}";
        node.owner().post("/v1/locations", ben.formatted(37.51)).expect(200);
        try (Browser browser = new Browser(profile)) {
            runScript(
                    "friends.md",
                    browser,
                    "navigator.geolocation.watchPosition = (then) =>",
                    "then({coords: {latitude: 37.5, longitude: 127}});");

            browser.await("document.querySelector('ul')?.textContent === 'ben, 1112 m'");
            node.owner().post("/v1/locations", ben.formatted(38)).expect(200);
            browser.await("document.querySelector('ul').textContent === ''");
        }
    }

    @Test
    @Tag("full")
    void theScriptOfTheManualShowsRanksWithAUsersToken(@TempDir Path profile) throws IOException {
        String board = "/v1/leaderboards/chess";
        node.owner().post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
        node.owner().post(board + "/scores", "{\"user\":\"ann\",\"score\":5}").expect(200);
        try (Browser browser = new Browser(profile)) {
            runScript("leaderboards.md", browser);

            browser.await("document.querySelector('p')?.textContent === 'Your rank: 1'");
            node.owner()
                    .post(board + "/scores", "{\"user\":\"u2\",\"score\":7,\"name\":\"<b>Bo\"}")
                    .expect(200);
            browser.await("document.querySelector('li').textContent === '<b>Bo: 7'");
            browser.await("document.querySelector('p').textContent === 'Your rank: 2'");
            ann.delete(board).expect(403);
            node.owner().delete(board).expect(200);
            browser.await("document.querySelector('li') === null");
        }
    }

    /** Starts the first script of a page of the manual, with Ann's token, after {@code before}. */
    private static void runScript(String name, Browser browser, String... before) throws IOException {
        String script;
        try (InputStream page = BookingSiteIT.class.getResourceAsStream("/manual/" + name)) {
            script = new String(page.readAllBytes(), StandardCharsets.UTF_8)
                    .split("```js\n", -1)[1]
                    .split("```", -1)[0];
        }
        browser.visit(ann.base().resolve("/health/live"), "true");
        browser.evaluate("const node = '%s', token = '%s'; void (async () => { %s })()"
                .formatted(ann.base(), ann.key(), String.join(" ", before) + script));
    }

    @Test
    void aUserNeitherSpendsAnAccountNorReadsOtherGuests() {
        ann.post("/v1/reservations", "{\"reservation_id\":\"h1:a\",\"account_id\":\"ann\"}")
                .expect(403);
        ann.get("/v1/reservations?account_id=ann").expect(200);
        for (String path : List.of(
                "/v1/reservations?account_id=bo",
                "/v1/reservations?email=ann",
                "/v1/reservations?user=bo",
                HOTEL + "/reservations?date=2030-03-01")) {
            ann.get(path).expect(403);
        }
        node.key(0, "hotel:write")
                .post("/v1/reservations/h1:a/cancel", "{\"by\":\"hotel\"}")
                .expect(403);
    }

    @Test
    void aUserReadsPaysAndDropsItsOwnReservationsAndHoldsTenRooms() {
        node.owner()
                .put(HOTEL + "/room-types/bunk", ROOM.formatted(120).replace("5", "50"))
                .expect(201);
        Client bo = node.token(node.owner(), "user=bo");
        Client cy = node.token(node.owner(), "user=cy");
        LocalDate night = LocalDate.now(ZoneOffset.UTC).plusYears(1);
        String drafts = "/v1/reservations/draft";
        String draft = "{'hotel_id':'h1','room_type':'bunk','check_in':'%s','check_out':'%s',"
                .formatted(night, night.plusDays(1))
                .concat("'rooms':6,'guest':{'name':'Bo'}}")
                .replace('\'', '"');
        String id = bo.post(drafts, draft, "Idempotency-Key", "k").expect(201).at("/reservation_id");
        String path = "/v1/reservations/" + id;
        String pay = "{\"reservation_id\":\"" + id + "\",\"return_url\":\"myapp://thanks\"}";

        assertNotEquals(
                id, cy.post(drafts, draft, "Idempotency-Key", "k").expect(201).at("/reservation_id"));
        cy.get(path).expect(404);
        cy.post("/v1/reservations", pay).expect(404);
        cy.post(path + "/cancel", "{}").expect(404);
        bo.post("/v1/reservations", pay).expect(202);
        bo.post(drafts, draft).has("/code", "too-many-unpaid-rooms");
        bo.get("/v1/reservations").has("/reservations/0/reservation_id", id).has("/reservations/1/user", "");
        bo.post(path + "/cancel", "{\"by\":\"hotel\"}").expect(403);
        bo.post(path + "/cancel", "{}").expect(200);
        bo.get(path).has("/status", "CANCELLED");
        bo.post(drafts, draft).expect(201);
    }

    @Test
    void anEditWithAnOldTagIsRefused() throws Exception {
        String path = HOTEL + "/room-types/twin";
        String first = node.owner().put(path, ROOM.formatted(1)).expect(201).header("ETag");
        assertEquals(first, node.owner().get(path).header("ETag"));
        send("GET", path, "If-None-Match", first, "").expect(304);

        String second = send("PUT", path, "If-Match", first, ROOM.formatted(2))
                .expect(200)
                .header("ETag");

        assertNotEquals(first, second);
        send("PUT", path, "If-Match", first, ROOM.formatted(3))
                .problem(412, "precondition-failed", "not-executed", "never");
        send("GET", path, "If-Match", first, "").expect(412);
        send("DELETE", path, "If-Match", first, "").expect(412);
        send("DELETE", path, "If-Match", second, "").expect(200).has("/rate", "2.00");
    }

    private static Got send(String method, String path, String header, String tag, String body) throws Exception {
        Client owner = node.owner();
        return Client.send(
                owner.http(),
                HttpRequest.newBuilder(owner.base().resolve(path))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .headers(
                                "Authorization",
                                "Bearer " + owner.key(),
                                "Content-Type",
                                "application/json",
                                header,
                                tag)
                        .build());
    }
}
