package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.access.KeySecret;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Browser;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.wallet.FrameTraffic;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console in a real browser. */
class ConsoleIT {
    private static final String SUBMIT = "document.querySelector('#pay button').click()";
    private static final String LIVE = "document.getElementById('link').textContent === 'live'";
    private static final String TRANSFERS = "last.partitions[0].transfers";

    @TempDir private static Path data;
    @TempDir private static Path profile;
    private static RunningServer server;
    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(data).startReady();
        browser = new Browser(profile);
    }

    @AfterAll
    static void stop() {
        browser.close();
        server.close();
    }

    @Test
    void moneyMovedByTheFormIsAnsweredAndDrawn() {
        browser.visit(page(), LIVE);
        browser.await("last !== null");
        Number before = (Number) browser.evaluate(TRANSFERS);
        browser.evaluate(SUBMIT);
        browser.await("document.getElementById('answer').textContent.includes('SUCCEEDED')");
        server.client().get("/v1/accounts/alice/balance").expect(200);
        browser.await(TRANSFERS + " - " + before + " === 1");
        browser.await("charts.rate.data.datasets[0].data.some(rate => rate > 0)");
        browser.await("charts.sync.data.datasets[0].data.some(millis => millis > 0)");
        browser.await("charts.latency.data.datasets[1].data.some(millis => millis > 0)");
        browser.await("/^1:\\d+$/.test(document.querySelector('#partitions td+td').textContent)");
        assertEquals(0, browser.evaluate("document.images.length"));
    }

    @Test
    void anAlertIsSilencedAndFiresAgainWhenTheSilenceEnds() {
        String alert = "[{\"labels\":{\"alertname\":\"Full\",\"host\":\"<img src=x>, \\\"a\"}}]";
        server.client().post("/api/v2/alerts", alert).expect(200);
        String state = "document.querySelector('#alerts td + td').textContent";
        browser.visit(page().resolve("/console/alerts"), state + " === 'firing'");

        browser.evaluate("document.querySelector('#alerts button').click()");
        browser.evaluate("byId('silence').elements.owner.value = 'ann'");
        browser.evaluate("byId('silence').elements.reason.value = 'new disk'");
        browser.evaluate("document.querySelector('#silence button').click()");
        browser.await(state + " === 'silenced'");
        assertEquals(0, browser.evaluate("document.images.length"));

        browser.evaluate("document.querySelector('#silences button').click()");
        browser.await(state + " === 'firing'");
    }

    @Test
    void transfersBetweenPartitionsAreListedAndLeadToTheirPhases(@TempDir Path other)
            throws IOException {
        try (RunningServer two = Launch.on(other).with("groups.money.partitions=2").startReady()) {
            String from = Slots.idIn(0, 0, 2);
            String to = Slots.idIn(0, 1, 2);
            two.client().put("/v1/accounts/" + from, Bodies.unstriped()).expect(201);
            two.client().put("/v1/accounts/" + to, Bodies.unstriped()).expect(201);
            browser.visit(two.client().base(), LIVE);
            browser.evaluate("byId('transit').elements.seconds.value = 0");
            browser.evaluate(
                    """
                    var clicked = false;
                    for (let line = 0; line < 4; line++) (async () => {
                      for (let i = 0; !clicked; i++) {
                        await send('POST', '/v1/transfers/batch', {
                          transfers: Array.from({length: 200}, (none, k) => ({...%s,
                            transaction_id: `t-${line}-${i}-${k}`}))});
                        const button = document.querySelector('#crossing button');
                        if (button?.closest('tr').textContent.includes('late')) {
                          clicked = true;
                          button.click();
                        }
                      }
                    })();
                    true
                    """
                            .formatted(Bodies.transfer(from, to, "1.00", "")));

            browser.await("/RESERVED.*CREDITED.*SETTLED/.test(byId('steps').textContent)");
            browser.await("byId('in-transit').textContent === '0 under way'");
        }
    }

    @Test
    void anAccountIsFollowedLiveAndItsSliderGoesBackToItsOpening() {
        Client http = server.client();
        http.put("/v1/accounts/saver", Bodies.account("customer")).expect(201);
        browser.visit(page(), LIVE);
        browser.evaluate(
                "byId('tail').elements.account.value = 'saver'; byId('tail').requestSubmit()");
        browser.await("byId('tail-state').textContent === 'following'");

        http.put("/v1/accounts/mint", Bodies.account("external")).expect(201);
        http.post(Bodies.TRANSFER_PATH, Bodies.transfer("mint", "saver", "7.00", "s-1"))
                .expect(200);

        browser.await("byId('tail-events').textContent.includes('saver7.00 USD')");
        assertEquals(1, browser.evaluate("byId('tail-events').rows.length"));
        browser.evaluate(
                "byId('account').elements.id.value = 'saver'; byId('account').requestSubmit()");
        browser.await("byId('balance').textContent === '7.00 USD now'");
        browser.evaluate(
                "byId('moment').value = 0; byId('moment').dispatchEvent(new Event('input'))");
        browser.await("byId('balance').textContent.startsWith('0.00 USD at')");
        assertEquals(1, browser.evaluate("byId('movements').rows.length"));
    }

    @Test
    void aQueryOfMetricsIsDrawn() {
        browser.visit(page(), LIVE);
        browser.evaluate("byId('ask').elements.query.value = 'windlass_ready'");
        browser.await(
                "tryToAsk() && found.data.datasets.some("
                        + "line => line.label.startsWith('windlass_ready{') && line.data.length)");
        browser.await("tryToAsk() && ownCharts.at(-1).data.datasets[0].data.at(-1).y > 0");
        browser.evaluate("byId('ask').elements.query.value = 'rate('");
        browser.evaluate("document.querySelector('#ask button').click()");
        browser.await("byId('series').textContent.includes('parse error')");
    }

    @Test
    void withKeysThePageAsksForOneAndSaysFirstWhetherMoneyMoved(@TempDir Path other)
            throws IOException {
        KeySecret key = KeySecret.draw(new Random(5));
        String line = key.key("0", "read+write+operate").orElseThrow().line();
        String outcome = "document.getElementById('outcome').textContent";
        try (RunningServer guarded = Launch.on(other).with("http.keys=" + line).startReady()) {
            browser.visit(guarded.client().base(), LIVE);
            browser.await("!document.getElementById('access').hidden");
            browser.evaluate(SUBMIT);
            browser.await(outcome + ".startsWith('No money moved: missing or unknown API key')");
            browser.evaluate("key.value = '" + key.text() + "'");
            browser.evaluate(SUBMIT);
            browser.await(outcome + " === '25.00 USD moved from bank to alice.'");
        }
    }

    @Test
    void loadOfTheBinaryPortIsShownWhileItRuns() throws IOException {
        browser.visit(page(), LIVE);
        browser.await("last !== null");
        Number before = (Number) browser.evaluate(TRANSFERS);
        try (FrameTraffic traffic = new FrameTraffic(server)) {
            browser.await(figure("transfers") + " >= 100");
            browser.await(figure("binary-p50") + " > 0");
            browser.await(figure("binary-p99") + " >= " + figure("binary-p50"));
            browser.await(figure("binary-answers") + " > 0");
            browser.await(figure("binary-connections") + " === 1");
            browser.await(figure("frame") + " >= 90");
            browser.await("spark.values.filter(rate => rate >= 100).length >= 3");
            assertEquals(true, browser.evaluate(figure("peak") + " === Math.round(peak)"));
            assertEquals(
                    true,
                    browser.evaluate("peak === Math.max(...spark.values.filter(Number.isFinite))"));
            browser.await("charts.latency.data.datasets[3].data.some(millis => millis > 0)");
            browser.picture(Path.of(System.getProperty("java.io.tmpdir"), "windlass-console.png"));
            long accepted = traffic.end();
            browser.await(TRANSFERS + " - " + before + " === " + accepted);
        }
        browser.await(figure("binary-connections") + " === 0");
        browser.await("document.getElementById('binary-p50').textContent === '–'");
    }

    @Test
    void aLeaderboardMovesWhileItIsLookedAt() {
        String scores = "/v1/leaderboards/chess/scores";
        server.client().post("/v1/leaderboards", "{\"id\":\"chess\"}").expect(201);
        server.client().post(scores, "{\"user\":\"u1\",\"delta\":5}").expect(200);
        browser.visit(page(), LIVE);
        browser.evaluate("document.querySelector('#watch button').click()");
        browser.await("document.getElementById('rank').textContent === 'rank 1 with 5'");
        browser.await("rankChart.data.datasets[0].data.includes(1)");
        server.client().post(scores, "{\"user\":\"u2\",\"delta\":7}").expect(200);
        browser.await("document.getElementById('overtaken').textContent === 'overtaken by u2'");
        browser.await("document.querySelector('#top .rises').textContent === '1u27'");
        browser.await("rankChart.data.datasets[0].data.includes(2)");
    }

    @Test
    void aSearchShowsItsCircleAndTheCells() {
        String business = "{\"name\":\"Bar\",\"latitude\":48.21,\"longitude\":16.37}";
        server.client().post("/v1/businesses", business).expect(201);
        browser.visit(page(), LIVE);
        browser.evaluate("document.querySelector('#search button').click()");
        browser.await(
                "document.getElementById('found').textContent === '1 businesses in the circle'");
        assertEquals(
                "1 1 1",
                browser.evaluate(
                        "['.edge', '.dot', '.cell']"
                                + ".map(e => document.querySelectorAll('#map ' + e).length)"
                                + ".join(' ')"));
        // The only cell is the world, so that it fills the map.
        assertEquals(
                11_500, browser.evaluate("document.querySelector('.cell').width.baseVal.value"));
    }

    @Test
    void aMapHasLandWhereThereIsLand() {
        browser.visit(page(), LIVE);
        browser.await("land.rings.length > 0");
        assertEquals("true false", land(39, -9.42), "the coast of Portugal is in the west");
        assertEquals("true true", land(67, 180), "a meridian through Siberia is no coast");
        assertEquals("true true", land(-89, 180), "the South Pole is on land");
    }

    /** Whether there is land 10 km to the east of a place, and 10 km to the west. */
    private static Object land(double latitude, double longitude) {
        String search = "{latitude: " + latitude + ", longitude: " + longitude + ", radius: 20000}";
        return browser.evaluate(
                "drawMap("
                        + search
                        + ", {explain: {cells: []}, businesses: []});"
                        + " [1e4, -1e4].map(x => document.querySelector('#map .land')"
                        + ".isPointInFill(new DOMPoint(x, 0))).join(' ')");
    }

    @Test
    void friendsMoveOnTheMap() {
        server.client().put("/v1/users/ann/friends/ben", "{}").expect(201);
        report("ann", 37.5);
        report("ben", 37.51);
        browser.visit(page(), LIVE);
        browser.evaluate("document.querySelector('#meet button').click()");
        browser.await("document.getElementById('near').textContent === '1 near'");
        browser.await("document.querySelector('#friends td+td+td').textContent === '1,112'");
        report("ben", 37.53);
        browser.await("document.querySelector('#friends td+td+td').textContent === '3,337'");
        assertEquals(1, browser.evaluate("document.querySelectorAll('#town .friend').length"));
        browser.await("/-3336/.test(document.querySelector('#town .friend').style.transform)");
        report("ben", 38);
        browser.await("document.querySelectorAll('#town .friend').length === 0");
    }

    private static void report(String user, double latitude) {
        String location = "{\"user\":\"" + user + "\",\"latitude\":" + latitude;
        String body = "{\"locations\":[" + location + ",\"longitude\":127}]}";
        server.client().post("/v1/locations", body).expect(200);
    }

    @Test
    void messagesAreFoundByTheirKey() {
        server.client().put("/v1/topics/orders", "{\"partitions\":2}").expect(201);
        String anna = "{\"key\":\"anna\",\"value\":\"ordered\"}";
        String ben = "{\"key\":\"ben\",\"value\":\"paid\"}";
        server.client()
                .post("/v1/topics/orders/messages", "{\"messages\":[" + anna + "," + ben + "]}")
                .expect(200);
        browser.visit(page(), LIVE);
        browser.evaluate("document.querySelector('#topic button').click()");
        browser.await("document.getElementById('sent').textContent.startsWith('2 messages')");
        browser.await("document.querySelectorAll('#lanes tr').length === 2");
        browser.evaluate("document.querySelector('#browse [name=key]').value = 'anna'");
        browser.evaluate("document.querySelector('#browse button').click()");
        browser.await("document.querySelectorAll('#messages tr').length === 1");
        browser.await("document.querySelector('#messages tr').textContent.endsWith('ordered')");
    }

    @Test
    void theMillionIsMarkedWhereItIsInThePicture() {
        browser.visit(page(), LIVE);
        assertEquals("500,000, no mark, from 20%", drawn(400_000));
        assertEquals(", mark at 0%, from 5%", drawn(950_000));
        assertEquals("1,500,000, mark at 33.33%, from 20%", drawn(1_200_000));
        assertEquals("10, no mark, from 100%", drawn(0));
        Object words = browser.evaluate("spark.svg.getAttribute('aria-label')");
        assertEquals("Transfers a second in the last 60 s: now 0, least 0, most 0", words);
    }

    @Test
    void whatNoMeterCountsIsNotShown() {
        browser.visit(page(), LIVE);
        browser.await("last !== null");
        assertEquals(
                "none 0 false",
                browser.evaluate(
                        "(() => { const without = JSON.parse(JSON.stringify(last));"
                                + " without.nanos += 1e9; delete without.ports[1].latencies;"
                                + " tell(without);"
                                + " const p50 = document.getElementById('binary-p50');"
                                + " const p99 = document.getElementById('http-p99');"
                                + " return [getComputedStyle(p50.parentElement).display,"
                                + " p50.parentElement.offsetHeight, p99.parentElement.hidden]"
                                + ".join(' '); })()"));
    }

    @Test
    void whoWantsLessMotionSeesLinesMoveOneTimeInTen() {
        String redraws =
                "(() => { let count = 0; const draws = spark.draw; spark.draw = () => count++;"
                        + " for (let i = 0; i < 30; i++) draw({}, 5);"
                        + " spark.draw = draws; return count; })()";
        browser.visit(page(), LIVE);
        assertEquals(30, browser.evaluate(redraws));
        browser.prefer("prefers-reduced-motion", "reduce");
        assertEquals(3, browser.evaluate(redraws));
        browser.prefer("prefers-reduced-motion", "");
        assertEquals(30, browser.evaluate(redraws));
    }

    @Test
    void everyPictureHasWordsToo() {
        browser.visit(page(), LIVE);
        browser.await(
                "[...document.querySelectorAll('[role=img]')].every(e => e.ariaLabel.length > 20)");
        assertEquals(14, browser.evaluate("document.querySelectorAll('[role=img]').length"));
        assertEquals(0, browser.evaluate("document.querySelectorAll('canvas:not([role])').length"));
    }

    @Test
    void aRefusalOfTheNodeIsShownAsItIs() {
        browser.visit(page(), LIVE);
        browser.evaluate("document.querySelector('[name=amount]').value = '1.001'");
        browser.evaluate(SUBMIT);
        browser.await("document.getElementById('answer').textContent.includes('amount-scale')");
    }

    @Test
    void everyFileOfThePageComesFromTheNode() {
        browser.visit(page(), LIVE);
        Object foreign =
                browser.evaluate(
                        "performance.getEntriesByType('resource')"
                                + ".filter(e => !e.name.startsWith(location.origin)"
                                + " && !e.name.startsWith('ws')).length");
        assertEquals(0, foreign);
        assertTrue((Integer) browser.evaluate("document.scripts.length") > 1);
    }

    /** The points that are drawn of a minute of one rate. */
    private static Object drawn(long rate) {
        return browser.evaluate(
                "(() => { spark.values.fill("
                        + rate
                        + "); spark.draw();"
                        + " const at = spark.svg.querySelector('.line').getAttribute('d');"
                        + " return spark.top.textContent + ', '"
                        + " + (spark.million.hidden ? 'no mark'"
                        + " : 'mark at ' + spark.million.style.top)"
                        + " + ', from ' + Math.round(at.match(/^M0.00 ([0-9.]+)/)[1]) + '%'; })()");
    }

    /** The number that a figure of the page shows. */
    private static String figure(String id) {
        return "Number(document.getElementById('" + id + "').textContent.replaceAll(',', ''))";
    }

    private static URI page() {
        return server.client().base();
    }
}
