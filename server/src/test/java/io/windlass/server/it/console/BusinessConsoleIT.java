package io.windlass.server.it.console;

import static io.windlass.server.it.harness.ConsoleUser.DESKTOP;
import static io.windlass.server.it.harness.ConsoleUser.PHONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.ConsoleUser;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The overview, the search and the map of a tenant with more than a page of data, beside another tenant. */
@Tag("full")
class BusinessConsoleIT {
    private static final KeySecret OWNER = KeySecret.draw(new Random(6));
    private static final String TRANSFERS = "/v1/audit/transfer-volume?consistency=strong&from=";

    @TempDir
    private static Path data;

    @TempDir
    private static Path profile;

    private static Instant hourAgo;

    /** An offset at which it is about noon, so that no test sees a midnight. */
    private static int noonHours;

    private static HttpServer tiles;
    private static RunningServer server;
    private static Client shop;
    private static Client neighbour;
    private static ConsoleUser user;

    @BeforeAll
    static void start() throws IOException {
        Instant now = Instant.now();
        hourAgo = now.truncatedTo(ChronoUnit.SECONDS).minusSeconds(3_600);
        noonHours = 12 - now.atOffset(ZoneOffset.UTC).getHour();
        tiles = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        tiles.createContext("/", exchange -> {
            byte[] image = "<svg xmlns='http://www.w3.org/2000/svg' width='256' height='256'/>"
                    .getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "image/svg+xml");
            exchange.sendResponseHeaders(200, image.length);
            exchange.getResponseBody().write(image);
            exchange.close();
        });
        tiles.start();
        server = Launch.on(data)
                .with("http.keys="
                        + OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                                .orElseThrow()
                                .line())
                .with("groups.money.partitions=2")
                .with("console.tiles=" + tileOrigin() + "/{z}/{x}/{y}.svg")
                .with("console.attribution=<b>Streets</b> & roads")
                .startReady();
        shop = client(1, "\"read\",\"write\",\"operate\"");
        neighbour = client(2, "\"read\",\"write\",\"operate\"");
        fill(shop, 1_200);
        fill(neighbour, 3);
        user = new ConsoleUser(profile, shop.base());
        user.browser().timeZone(noonZone());
        user.opens("/", DESKTOP).fills("API key", shop.key()).clicks("Sign in").sees("tenant 1");
    }

    @AfterAll
    static void stop() {
        user.close();
        server.close();
        tiles.stop(0);
    }

    @Test
    void theOverviewCountsAllOfTodayAndNothingOfAnotherTenant() {
        for (int width : new int[] {DESKTOP, PHONE}) {
            user.opens("/", width).sees("Money moved today 1,512.00 EUR 1,200 transfers");
            user.sees("Payments today 60.50 USD 2 payments").sees("Arrivals today 1 0 checked in");
            user.sees("1,200 businesses").sees("Friends 1 user").sees("Queue lag 0 messages");
            user.findsNoFault("overview-business");
        }
        user.browser().await("Chart.getChart(document.querySelector('canvas')).data.datasets[0].data.length > 12");
    }

    @Test
    void theVolumeGoesOnFromItsCutAndNeedsTheWholeWallet() {
        var first = neighbour.get(TRANSFERS + hourAgo).has("/complete", "true");
        first.has("/hours/0/currency", "EUR").has("/hours/0/count", "3").has("/hours/0/amount", "3.78");
        assertEquals(hourAgo.plusSeconds(3_600), Instant.parse(first.at("/hours/0/start")));
        neighbour.post("/v1/transfers", transfer("late", "bank", "c0", "5.00")).expect(200);
        neighbour
                .post("/v1/transfers", transfer("refused", "c1", "c0", "999.00"))
                .has("/code", "insufficient-funds");
        neighbour
                .get(TRANSFERS + hourAgo + "&after=" + first.at("/cut"))
                .has("/hours/0/count", "1")
                .has("/hours/0/amount", "5.00");
        neighbour.get(TRANSFERS + hourAgo.plus(1, ChronoUnit.DAYS)).has("/hours/0/count", "");
        neighbour.get(TRANSFERS + hourAgo + "&after=1:99999999").expect(400);
        Client limited = client(1, "\"wallet:read:c\",\"hotel:read:other\"");
        limited.get(TRANSFERS + hourAgo).expect(403);
        limited.get("/v1/arrivals").expect(403);
        limited.get("/v1/arrivals?prefix=other").has("/hotels/0/hotel_id", "");
    }

    @Test
    void theSearchTakesTheBeginningOfANameAnAddressAnOrderAndAReference() {
        user.opens("/", DESKTOP).searches("ban").sees("Account bank");
        user.searches("seas").sees("Hotel Seaside Inn").sees("Business Seaside Kiosk");
        user.sees("More businesses may match.").findsNoFault("search-names");
        user.searches("grub").sees("Reservation of Maria Gruber").sees("User u1, Gus Gruber");
        user.searches("Maria@Example.org").sees("Check-out");
        user.searches("order-1").sees("30.25 USD").sees("pay-1");
        user.searches("invoice-1199").sees("t-1199").sees("Reference invoice-1199");
    }

    @Test
    void theSearchFindsUsersPlayersAndAccountsByNameAndLeadsToTheOtherMatches() {
        Client app = client(4, "\"read\",\"write\",\"operate\",\"score\"");
        app.post("/v1/leaderboards", "{\"id\":\"cup\"}").expect(201);
        app.put("/v1/users/u7", "{\"name\":\"Zoë Quist\"}");
        app.put("/v1/accounts/a7", "{\"currency\":\"EUR\",\"metadata\":{\"email\":\"quist@example.org\"}}")
                .expect(201);
        IntStream.range(0, 10)
                .forEach(i -> app.post(
                                "/v1/leaderboards/cup/scores",
                                "{\"user\":\"p" + i + "\",\"delta\":1,\"name\":\"Al Quist\"}")
                        .expect(200));
        try {
            signIn(app.key());
            for (int width : new int[] {DESKTOP, PHONE}) {
                user.opens("/console/search?q=quist", width)
                        .sees("User u7, Zoë Quist")
                        .sees("Player p9, Al Quist");
                user.sees("Account a7, quist@example.org").findsNoFault("search-people");
                user.clicks("More players may match.").sees("p0").findsNoFault("search-players");
                user.opens("/console/wallet?search=quist@", width).sees("a7").findsNoFault("search-accounts");
                user.opens("/console/friends?search=zoe", width).sees("u7").findsNoFault("search-users");
                for (String list :
                        List.of("hotels", "hotels/reservations", "payments/sellers", "queue", "queue/groups")) {
                    user.opens("/console/" + list + "?search=quist", width).sees("Nothing matches.");
                    user.findsNoFault("search-" + list.replace("/", "-"));
                }
            }
        } finally {
            signIn(shop.key());
        }
    }

    @Test
    void aKeyWithPrefixesFindsItsAccountsAndIsToldWhatWasNotSearched() {
        String key = client(1, "\"wallet:read:bank\",\"hotel:read:h1\"").key();
        try {
            signIn(key).searches("ba").sees("Account bankers");
            user.searches("maria@example.org").sees("This key cannot search all reservations.");
            user.sees("Nothing was found in what was searched.");
        } finally {
            signIn(shop.key());
        }
    }

    @Test
    void longNamesPushNoColumnOutOfItsCardAndAGuestsDebtIsNamed() {
        Client other = client(3, "\"read\",\"write\",\"operate\"");
        fill(other, 1);
        String name = "customers-of-the-northern-branch-maria-fernandez-de-la-vega";
        other.put("/v1/accounts/" + name, "{\"currency\":\"EUR\",\"kind\":\"external\"}")
                .expect(201);
        other.post("/v1/transfers", transfer(name, name, "c0", "1.00")).expect(200);
        String stay = other.post(
                        "/v1/reservations/draft",
                        "{\"hotel_id\":\"h1\",\"room_type\":\"double\",\"check_in\":\""
                                + LocalDate.now(ZoneOffset.UTC).plusDays(9) + "\",\"check_out\":\""
                                + LocalDate.now(ZoneOffset.UTC).plusDays(10) + "\",\"guest\":{\"name\":\"Ida\"}}")
                .at("/reservation_id");
        other.post("/v1/reservations", "{\"reservation_id\":\"" + stay + "\",\"return_url\":\"https://shop.example/\"}")
                .has("/status", "PENDING");
        try {
            signIn(other.key()).goesTo("Wallet").clicks("Transfers").sees(name);
            String fits = "[...document.querySelectorAll('.scroll')].every(one => one.scrollWidth <= one.clientWidth)";
            assertEquals(true, user.browser().evaluate(fits));
            user.searches(stay).sees("The guest owes 9.00 USD.");
        } finally {
            signIn(shop.key());
        }
    }

    @Test
    void theMarkersOfAMapAddUpToAllBusinessesOverTheTilesOfTheSetting() {
        user.opens("/console/places", DESKTOP).sees("1,200 businesses").sees("<b>Streets</b> & roads");
        String marked = "[...document.querySelectorAll('.cluster')].reduce((sum, one) =>"
                + " sum + parseInt(one.title.replace(',', '')), document.querySelectorAll('.mark').length)";
        user.browser().await(marked + " === 1200 && document.querySelectorAll('.cluster, .mark').length < 60");
        user.browser().await("document.querySelector('.leaflet-tile-loaded')?.naturalWidth > 0");
        user.browser().evaluate("document.querySelector('.cluster').click()");
        user.browser().await(marked + " > 0 && " + marked + " < 1200");
        String policy = shop.get("/").header("Content-Security-Policy");
        assertTrue(policy.startsWith("default-src 'self';") && policy.endsWith("data: " + tileOrigin()), policy);
    }

    private static ConsoleUser signIn(String key) {
        user.browser().evaluate("sessionStorage.setItem('windlass-key', '" + key + "')");
        return user.opens("/", DESKTOP);
    }

    private static void fill(Client tenant, int count) {
        tenant.put("/v1/accounts/bank", "{\"currency\":\"EUR\",\"kind\":\"external\"}")
                .expect(201);
        tenant.put("/v1/accounts/bankers", "{\"currency\":\"USD\",\"kind\":\"external\"}")
                .expect(201);
        IntStream.range(0, 8)
                .forEach(i -> tenant.put("/v1/accounts/c" + i, "{\"currency\":\"EUR\"}")
                        .expect(201));
        batch(
                tenant,
                "transfers",
                count,
                i -> transfer("t-" + i, "bank", "c" + i % 8, "1.26")
                        .replace("}", i % 4 == 0 ? "}" : ",\"reference\":\"invoice-" + i + "\"}"));
        batch(
                tenant,
                "businesses",
                count,
                i -> "{\"business_id\":\"b" + i + "\",\"name\":\"Seaside Kiosk\"," + "\"latitude\":48." + (100 + i % 40)
                        + ",\"longitude\":16." + (100 + i / 40) + "}");
        tenant.put("/v1/users/u1", "{\"name\":\"Gus Gruber\"}");
        tenant.put("/v1/sellers/s1", "{\"name\":\"Books\",\"currency\":\"USD\"}");
        for (int i = 0; i < 3; i++) {
            String payment = """
                    {"payment_id":"pay-#","buyer":"u1","return_url":"https://shop.example/","orders":
                     [{"order_id":"order-#","seller_id":"s1","amount":"30.25","currency":"USD"}]}""";
            tenant.post("/v1/payments", payment.replace("#", "" + i)).expect(201);
        }
        tenant.post("/sandbox/payments/pay-0/pay", "{\"card\":\"pays\"}");
        tenant.post("/sandbox/payments/pay-1/pay", "{\"card\":\"pays\"}");
        tenant.put(
                "/v1/hotels/h1",
                "{\"name\":\"Seaside Inn\",\"currency\":\"USD\",\"time_zone\":\"" + noonZone() + "\"}");
        tenant.put(
                "/v1/hotels/h1/room-types/double", "{\"name\":\"Double\",\"rooms\":5,\"guests\":2,\"rate\":\"9.00\"}");
        book(tenant, 0, "\"name\":\"Maria Gruber\",\"email\":\"maria@example.org\"");
        book(tenant, 1, "\"name\":\"Tom Morrow\"");
    }

    private static void book(Client tenant, int days, String guest) {
        LocalDate day = LocalDate.now(ZoneOffset.ofHours(noonHours)).plusDays(days);
        String stay = tenant.post(
                        "/v1/reservations/draft",
                        "{\"hotel_id\":\"h1\",\"room_type\":\"double\",\"check_in\":\"" + day + "\",\"check_out\":\""
                                + day.plusDays(2) + "\",\"guest\":{" + guest + "}}")
                .at("/reservation_id");
        tenant.post("/v1/reservations", "{\"reservation_id\":\"" + stay + "\",\"account_id\":\"bankers\"}")
                .has("/status", "PAID");
    }

    private static void batch(Client tenant, String member, int count, IntFunction<String> item) {
        String items = IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
        tenant.post("/v1/" + member + "/batch", "{\"" + member + "\":[" + items + "]}")
                .has("/results/" + (count - 1) + "/status", "SUCCEEDED");
    }

    private static String transfer(String id, String from, String to, String amount) {
        return "{\"transaction_id\":\"" + id + "\",\"from_account\":\"" + from + "\",\"to_account\":\"" + to
                + "\",\"amount\":\"" + amount + "\",\"currency\":\"EUR\"}";
    }

    private static Client client(int tenant, String grants) {
        Client owner = server.client().withKey(OWNER.text());
        String body = "{\"name\":\"k\",\"tenant\":" + tenant + ",\"grants\":[" + grants + "]}";
        return owner.withKey(owner.post("/v1/keys", body).expect(201).at("/key"));
    }

    private static String tileOrigin() {
        return "http://127.0.0.1:" + tiles.getAddress().getPort();
    }

    private static String noonZone() {
        return "Etc/GMT" + (noonHours > 0 ? "-" : "+") + Math.abs(noonHours);
    }
}
