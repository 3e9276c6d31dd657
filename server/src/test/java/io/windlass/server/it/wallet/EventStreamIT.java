package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events, journal and tables of a wallet in two partitions. */
class EventStreamIT {
    private static final int TRANSFERS = 60;
    private static final List<String> CUSTOMERS = List.of("alice", "bob", "carol", "dave", "erin", "frank");
    private static final Pattern POSTING = Pattern.compile("(?m)^    (\\S+)  (\\S+) USD$");
    private static final Pattern POSTED = Pattern.compile("\"account_id\":\"([^\"]+)\".*?\"posted\":\"([^\"]+)\"");
    private static final Pattern CUT = Pattern.compile("\"cut\":\"([^\"]+)\"");

    @TempDir
    private static Path data;

    private static RunningServer server;
    private static Client http;
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(data).with("groups.money.partitions=2").startReady();
        http = server.client();
        http.put("/v1/accounts/bank", Bodies.unstriped()).expect(201);
        for (String customer : CUSTOMERS) {
            http.put("/v1/accounts/" + customer, Bodies.account("customer")).expect(201);
        }
        for (int i = 0; i < TRANSFERS; i++) {
            pay("t-" + i, i % 6);
        }
    }

    private static void pay(String id, int customer) {
        http.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", CUSTOMERS.get(customer), "1.25", id))
                .expect(200);
    }

    @AfterAll
    static void stop() {
        assertEquals(0, server.terminate(), server::stderr);
    }

    @Test
    void theJournalAddsUpToEveryBalance() {
        Map<String, BigDecimal> sums = new TreeMap<>();
        Matcher posting =
                POSTING.matcher(http.get("/v1/audit/journal").expect(200).body());
        while (posting.find()) {
            sums.merge(posting.group(1), new BigDecimal(posting.group(2)), BigDecimal::add);
        }
        Map<String, BigDecimal> balances = new TreeMap<>();
        balances.put("%transit", new BigDecimal("0.00"));
        Matcher account = POSTED.matcher(http.get("/v1/accounts").expect(200).body());
        while (account.find()) {
            balances.put(account.group(1), new BigDecimal(account.group(2)));
        }
        assertEquals(balances, sums);
    }

    @Test
    void eventsFollowAsTheyHappenAndGoOnWhereTheyWere() throws Exception {
        String last;
        try (Stream<String> lines = events("")) {
            Iterator<String> all = lines.iterator();
            assertEquals("id: 1:0", all.next());
            String id = all.next();
            assertTrue(id.startsWith("id: "), id);
            assertTrue(all.next().startsWith("data: {\"cut\":\"" + id.substring(4)), id);
            last = id.substring(4);
        }
        String now = lastCut();
        try (Stream<String> lines = events(now)) {
            pay("live-1", 1);
            Iterator<String> all = lines.iterator();
            String found = Stream.generate(all::next)
                    .filter(line -> line.startsWith("data"))
                    .findFirst()
                    .orElseThrow();
            assertTrue(found.contains("live-1"), found);
        }
        assertTrue(!last.equals(now));
    }

    @Test
    void theEventsOfOneAccountComeOnceAndInOrderOnPagesOfAnyLength() {
        String path = "/v1/events?account_id=frank";
        List<String> wanted = positions(
                http.get("/v1/events").body().lines().filter(line -> line.contains("{\"account_id\":\"frank\"")));
        List<String> paged = new ArrayList<>();
        for (String next = path + "&limit=3"; !next.isEmpty(); ) {
            Got page = http.get(next).expect(200);
            paged.addAll(positions(page.body().lines()));
            next = page.header("Link").replaceAll("<|>.*", "");
        }

        assertTrue(wanted.size() > 10, wanted::toString);
        assertEquals(wanted, paged);
        assertEquals(wanted, positions(http.get(path).body().lines()));
        assertEquals(1, http.get(path + "&types=AccountOpened").body().lines().count());
    }

    @Test
    void followersFromNowAllGetTheSameEvents() throws Exception {
        String batch = Stream.iterate(0, i -> i + 1)
                .limit(300)
                .map(i -> Bodies.transfer("bank", "alice", "1.00", "many-" + i) + "\n")
                .reduce("", String::concat);
        String before = lastCut();
        try (Stream<String> one = events("now");
                Stream<String> other = events("now")) {
            http.send("POST", "/v1/transfers/batch", "application/x-ndjson", batch)
                    .expect(200);

            List<String> wanted =
                    positions(http.get("/v1/events?from=" + before).body().lines());
            for (Stream<String> lines : List.of(one, other)) {
                List<String> got =
                        positions(lines.filter(line -> line.startsWith("data")).limit(wanted.size()));
                assertEquals(Set.copyOf(wanted), Set.copyOf(got));
            }
        }
    }

    private static List<String> positions(Stream<String> events) {
        return events.map(line -> line.replaceFirst(".*?\"position\":\"([^\"]+)\".*", "$1"))
                .toList();
    }

    private Stream<String> events(String last) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(http.base().resolve("/v1/events")).header("Accept", "text/event-stream");
        if (!last.isEmpty()) {
            request.header("Last-Event-ID", last);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(line -> line.length() > 1);
    }

    private static String lastCut() {
        Matcher cut = CUT.matcher(http.get("/v1/events").expect(200).body());
        String last = "";
        while (cut.find()) {
            last = cut.group(1);
        }
        return last;
    }

    @Test
    void aWebSocketGetsTheEventsItHasSubscribedTo() throws Exception {
        BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        URI address = URI.create("ws://" + http.base().getAuthority() + "/v1/stream");
        WebSocket socket = client.newWebSocketBuilder()
                .buildAsync(address, new Texts(messages))
                .join();
        String from = lastCut();
        socket.sendText(
                        "{\"op\":\"subscribe\",\"id\":\"s1\",\"features\":[\"wallet\"],\"from\":\"" + from + "\"}",
                        true)
                .join();
        pay("live-2", 2);
        String event = messages.poll(10, TimeUnit.SECONDS);
        assertTrue(event.startsWith("{\"op\":\"event\",\"id\":\"s1\",\"cut\":\""), event);
        assertTrue(event.contains("live-2"), event);
        socket.abort();
    }

    /** Takes whole messages. */
    private record Texts(BlockingQueue<String> messages) implements WebSocket.Listener {
        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            messages.add(data.toString());
            socket.request(1);
            return null;
        }
    }
}
