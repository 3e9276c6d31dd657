package io.windlass.perf.bench;

import io.vertx.core.Future;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Generator;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Waits;
import io.windlass.perf.bench.load.Walker;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench live}. */
@Command(
        name = "live",
        description = {
            "Reports scores while many watch the leaderboard by WebSocket, and tells how long",
            "it takes from sending a score until a watcher has it."
        },
        mixinStandardHelpOptions = true)
final class LiveCommand implements Runnable {
    private static final int DIGITS = 3;
    private static final String BOARD = "/v1/leaderboards/race";
    private static final String SCORE = "\"score\":";

    @Option(names = "--watchers", paramLabel = "N", description = "(${DEFAULT-VALUE})")
    private int watchers = 100;

    @Option(names = "--rate", paramLabel = "N", description = "scores a second (${DEFAULT-VALUE})")
    private int rate = 100;

    @Option(names = "--seconds", paramLabel = "N", description = "(${DEFAULT-VALUE})")
    private int seconds = 10;

    @Option(names = "--warmup", paramLabel = "N", description = "seconds (${DEFAULT-VALUE})")
    private int warmUp = 10;

    private final Histogram nanos = new Histogram(DIGITS);

    /** When each score was sent. */
    private AtomicLongArray sentNanos = new AtomicLongArray(0);

    /** Scores up to here belong to the warm-up. */
    private volatile int first;

    @Override
    public void run() {
        try (Subject node = Subject.start(Walker.settings(watchers))) {
            node.send("POST", "/v1/leaderboards", "{\"id\":\"race\"}");
            sentNanos = new AtomicLongArray(rate * (warmUp + seconds) + 1);
            watch(node.address().port());
            report(node, 1, rate * warmUp);
            first = rate * warmUp;
            report(node, first + 1, rate * (warmUp + seconds));
        }
        new Figures()
                .number("watchers", watchers)
                .number("scores_per_s", rate)
                .number("messages", nanos.getTotalCount())
                .latencies(nanos)
                .jdk()
                .print(System.out);
    }

    private void watch(int port) {
        WebSocketClient client =
                Generator.VERTX.createWebSocketClient(new WebSocketClientOptions().setMaxConnections(watchers));
        for (int i = 0; i < watchers; i++) {
            Future<WebSocket> socket = client.connect(port, "127.0.0.1", BOARD + "/live");
            Waits.on(socket.onSuccess(open -> open.textMessageHandler(this::told)));
        }
    }

    /** Reports the scores numbered {@code from} to {@code to} at the configured rate. */
    private void report(Subject node, int from, int to) {

        long begin = System.nanoTime();
        for (int score = from; score <= to; score++) {
            long due = begin + (score - from) * TimeUnit.SECONDS.toNanos(1) / rate;
            LockSupport.parkNanos(due - System.nanoTime());
            sentNanos.set(score, System.nanoTime());
            node.send("POST", BOARD + "/scores", "{\"user\":\"u1\",\"delta\":1}");
        }
    }

    /** Handles a message to a watcher; called on the generator's event loop. */
    private void told(String message) {
        int at = message.indexOf(SCORE);
        if (at >= 0) {
            int from = at + SCORE.length();
            int score = Integer.parseInt(message, from, message.indexOf(',', from), 10);
            if (score > first && first > 0) {
                nanos.recordValue(System.nanoTime() - sentNanos.get(score));
            }
        }
    }
}
