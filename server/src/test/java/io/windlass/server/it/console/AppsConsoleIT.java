package io.windlass.server.it.console;

import static io.windlass.server.it.harness.ConsoleUser.DESKTOP;
import static io.windlass.server.it.harness.ConsoleUser.PHONE;

import io.vertx.core.json.JsonObject;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.ConsoleUser;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaderboards, friends and places in the console. Each test loads a sample and removes it. */
@Tag("leaderboard")
@Tag("friends")
@Tag("places")
@Tag("full")
class AppsConsoleIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    @TempDir
    private static Path data;

    @TempDir
    private static Path profile;

    private static RunningServer server;
    private static Client api;
    private static ConsoleUser user;

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(data).startReady();
        api = server.client();
        user = new ConsoleUser(profile, api.base());
    }

    @AfterAll
    static void stop() {
        user.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aCheatIsSeenLiveAndRevokedAndTheSeasonEnds(int width) {
        String board = "/v1/leaderboards/sample-chess";
        opensSampleOf("Leaderboards", width).clicks("sample-chess").sees("Dev (sample)");
        api.post(board + "/scores", "{\"user\":\"sample-dev\",\"delta\":9000}").expect(200);
        user.sees("9,035").clicks("sample-dev").sees("Reports").findsNoFault("player");
        user.clicks("Revoke", "9,035").fills("Reason", MARKUP).clicks("Revoke");
        user.sees("The reports are revoked.").seesNo("9,035");
        api.get(board + "/users/sample-dev").has("/score", "35");
        user.clicks("sample-chess").sees(MARKUP).findsNoFault("leaderboard");
        user.clicks("End season").clicks("End season").sees("No scores yet.");
        api.get(board).has("/season", "2");
        user.clicks("Season 1").sees("Ranks of season 1").clicks("sample-ben");
        user.clicks("Remove player").clicks("Remove player").sees("The player is removed from season 1.");
        api.get(board + "?season=1").has("/total", "3");
        removeSamples();
        api.get(board).expect(404);
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void friendsMoveAndOneSideSharesLess(int width) {
        opensSampleOf("Friends", width).clicks("sample-ann").sees("Who sees whom");
        String place = "{\"user\":\"sample-ben\",\"latitude\":48.2382,\"longitude\":16.3738}";
        api.post("/v1/locations", "{\"locations\":[" + place + "]}").has("/accepted", "1");
        user.sees("3.3 km").sees("Natural Earth").findsNoFault("user");
        user.clicks("Change", "sample-cho").fills("Precision", "off").clicks("Change");
        user.sees("The sharing is changed.").sees("hidden");
        api.get("/v1/users/sample-cho/friends/sample-ann").has("/precision", "off");
        api.get("/v1/users/sample-ann/friends/sample-cho").has("/precision", "exact");
        removeSamples();
        api.get("/v1/users/sample-ann").expect(404);
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aBusinessIsFoundOnTheMapAndGetsOtherHours(int width) {
        opensSampleOf("Places", width).sees("Natural Earth");
        user.browser().evaluate("""
                        const sheet = document.querySelector('w-map [role=application]');
                        const { x, y, width, height } = sheet.getBoundingClientRect();
                        sheet.dispatchEvent(new MouseEvent('click',
                          { clientX: x + width / 2, clientY: y + height / 2 }))""");
        user.sees("Distance").fills("Radius in m", "5000").fills("Category", "cafe");
        user.fills("Index cells", "geohash").clicks("Search").sees("1 found");
        user.sees("The search visited").findsNoFault("places");
        user.clicks("Corner Café (sample)").clicks("Edit").fills("Name", MARKUP);
        user.fills("Opening hours", "Fr 22:00-04:00").clicks("Edit").sees("00:00–04:00");
        user.browser().await("document.querySelector('.leaflet-tooltip')?.innerText[0] === '<'");
        user.findsNoFault("business");
        api.get("/v1/businesses/sample-cafe").has("/name", MARKUP).has("/category", "cafe");
        String lines = "Mo 09:00-12:00;\nTu 09:00-12:00";
        api.put(
                        "/v1/businesses/sample-cafe",
                        JsonObject.of("name", "Café", "latitude", 1, "longitude", 1, "hours", lines)
                                .encode())
                .expect(200);
        user.opens("/console/places/sample-cafe", width)
                .clicks("Edit")
                .fills("Phone", "+43 1")
                .clicks("Edit")
                .sees("+43 1");
        api.get("/v1/businesses/sample-cafe").has("/hours", lines);
        removeSamples();
    }

    private static ConsoleUser opensSampleOf(String section, int width) {
        return user.loadsSampleOf(section).opens("/", width).goesTo(section);
    }

    private static void removeSamples() {
        user.goesTo("Overview").clicks("Remove samples").clicks("Remove samples");
        user.sees("The sample is removed.");
    }
}
