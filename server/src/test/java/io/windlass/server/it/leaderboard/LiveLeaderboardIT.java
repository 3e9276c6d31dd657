package io.windlass.server.it.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.Shell;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Players see their leaderboard move. */
class LiveLeaderboardIT {
    private static final int WATCHERS = 300;

    @TempDir
    private static Path data;

    private static RunningServer server;
    private static Client http;

    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(data).with("groups.live.partitions=3").startReady();
        http = server.client();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aPlayerHearsWhoOvertakesHim() throws Exception {
        open("chess");
        score("chess", "u1", 5);
        Messages messages = new Messages();
        WebSocket socket = watch("chess?user=u1", messages);
        messages.expect("{\"op\":\"top\",\"entries\":[{\"rank\":1,\"user\":\"u1\",\"score\":5," + "\"subscore\":0}]}");
        messages.expect("{\"op\":\"rank\",\"user\":\"u1\",\"rank\":1,\"score\":5}");
        // when
        score("chess", "u9", 7);
        // then
        messages.expect("{\"op\":\"top\",\"entries\":[{\"rank\":1,\"user\":\"u9\",\"score\":7,"
                + "\"subscore\":0},{\"rank\":2,\"user\":\"u1\",\"score\":5,"
                + "\"subscore\":0}]}");
        messages.expect("{\"op\":\"rank\",\"user\":\"u1\",\"rank\":2,\"score\":5}");
        messages.expect("{\"op\":\"overtaken\",\"by\":\"u9\",\"rank\":2}");
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
    }

    @ParameterizedTest
    @CsvSource({"hash, []", "range, '[6,100]'"})
    void aSpreadLeaderboardHasRanksInAnswersAndLiveUpdates(String id, String ranges) throws Exception {
        String board = "/v1/leaderboards/" + id;
        http.post("/v1/leaderboards", "{\"id\":\"%s\",\"partition\":\"%s\",\"ranges\":%s}".formatted(id, id, ranges))
                .expect(201);
        score(id, "me", 5);
        Messages messages = new Messages();
        watch(id + "?user=me", messages);
        messages.await("\"op\":\"rank\"");

        for (int i = 1; i <= 4; i++) {
            String report = "{\"user\":\"u%d\",\"delta\":%d,\"event_id\":\"e\"}".formatted(i, 103 - i);
            http.post(board + "/scores", report).expect(200).has("/rank", "" + i);
            http.get(board).has("/total", "" + (i + 1)).has("/entries/" + i + "/user", "me");
            assertEquals("true", http.post(board + "/scores", report).header("Idempotency-Replayed"));
            messages.await("\"by\":\"u%d\",\"rank\":%d".formatted(i, i + 1));
        }
        http.post(board + "/scores/batch", "{\"scores\":[{\"user\":\"me\",\"delta\":500}]}")
                .expect(200);
        messages.await("\"rank\":1,\"score\":505");
        http.post(board + "/seasons/1/end", "{}").expect(200);
        messages.await("\"rank\":null");
        http.delete(board).expect(200);
        messages.await("deleted");
    }

    @Test
    void theExampleOfAScoreIsTaken() {
        open("example");
        String at = "/paths/~1v1~1leaderboards~1{id}~1scores/post/requestBody/content/application~1json/example";
        http.post(
                        "/v1/leaderboards/example/scores",
                        http.get("/openapi.json").json().at(at).toString())
                .expect(200);
    }

    @Test
    void eventsComeToWhoeverOpensNoWebSocket() throws Exception {
        open("go");
        HttpRequest request =
                HttpRequest.newBuilder(http.base().resolve(path("go"))).build();
        HttpResponse<Stream<String>> response = client.send(request, HttpResponse.BodyHandlers.ofLines());
        assertEquals(
                "text/event-stream",
                response.headers().firstValue("content-type").get());
        Iterator<String> lines = response.body().iterator();
        assertEquals("data: {\"op\":\"top\",\"entries\":[]}", lines.next());
        assertEquals("", lines.next());
        score("go", "u1", 5);
        assertEquals(
                "data: {\"op\":\"top\",\"entries\":[{\"rank\":1,\"user\":\"u1\",\"score\":5," + "\"subscore\":0}]}",
                lines.next());
    }

    /** The shortest season is a minute. */
    @Test
    void aSeasonEndsByItself() throws Exception {
        http.post("/v1/leaderboards", "{\"id\":\"short\",\"reset\":\"* * * * *\"}")
                .expect(201);
        score("short", "u1", 5);
        Messages messages = new Messages();
        watch("short", messages);
        messages.await("\"entries\":[]");
        http.get("/v1/leaderboards/short/seasons").expect(200).has("/seasons/1/season", "1");
        server.awaitError("-short-1.tsv.gz");
        String file = data + "/partitions/*/final/*-short-1.tsv.gz";
        Shell shell = new Shell(data.resolve("errors"), variables -> {});
        Shell.Printed table = shell.run("gzip -t " + file + " && gzip -cd " + file);
        assertEquals("rank\tuser\tscore\tsubscore\n1\tu1\t5\t0\n", table.output());
    }

    @Test
    void whatIsNotThereCannotBeWatched() {
        http.get(path("nothing")).problem(404, "leaderboard-not-found", "not-executed", "never");
        http.get(path("nothing") + "?player=u1").problem(400, "unknown-field", "not-executed", "never");
    }

    @Test
    void everybodyHearsOfTheLastScore() throws Exception {
        open("race");
        List<Messages> all = new ArrayList<>();
        for (int i = 0; i < WATCHERS; i++) {
            all.add(new Messages());
            watch("race", all.get(i));
        }
        for (int i = 1; i <= 100; i++) {
            score("race", "u1", 1);
        }
        String last = "\"user\":\"u1\",\"score\":100,";
        for (Messages messages : all) {
            messages.await(last);
        }
    }

    private WebSocket watch(String board, Messages messages) {
        String path = board.contains("?") ? board.replace("?", "/live?") : board + "/live";
        URI uri = http.base().resolve("/v1/leaderboards/" + path);
        URI socket = URI.create(uri.toString().replaceFirst("http", "ws"));
        return client.newWebSocketBuilder().buildAsync(socket, messages).join();
    }

    private static String path(String board) {
        return "/v1/leaderboards/" + board + "/live";
    }

    private static void open(String board) {
        http.post("/v1/leaderboards", "{\"id\":\"" + board + "\"}").expect(201);
    }

    private static void score(String board, String user, int delta) {
        String body = "{\"user\":\"" + user + "\",\"delta\":" + delta + "}";
        http.post("/v1/leaderboards/" + board + "/scores", body).expect(200);
    }

    /** The messages that have come by a WebSocket. */
    private static final class Messages implements WebSocket.Listener {
        private final BlockingQueue<String> all = new LinkedBlockingQueue<>();
        private final StringBuilder open = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean isLast) {
            open.append(data);
            if (isLast) {
                all.add(open.toString());
                open.setLength(0);
            }
            socket.request(1);
            return null;
        }

        void expect(String message) throws InterruptedException {
            assertEquals(message, next());
        }

        /** Passes over messages until one has this text. */
        void await(String text) throws InterruptedException {
            String next = next();
            while (!next.contains(text)) {
                next = next();
            }
        }

        private String next() throws InterruptedException {
            String next = all.poll(70, TimeUnit.SECONDS);
            if (next == null) {
                throw new AssertionError("no message in 70 s");
            }
            return next;
        }
    }
}
