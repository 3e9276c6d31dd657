package io.windlass.perf.bench;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.windlass.perf.bench.load.Asker;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Generator;
import io.windlass.perf.bench.load.OwnProcess;
import io.windlass.perf.bench.load.Scratch;
import io.windlass.perf.bench.load.Waits;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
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
final class LiveCommand implements Callable<Integer> {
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

    private final Asker asker = new Asker();
    private final Histogram nanos = new Histogram(DIGITS);

    /** When each score was sent. */
    private AtomicLongArray sentNanos = new AtomicLongArray(0);

    /** Scores up to here belong to the warm-up. */
    private volatile int first;

    @Override
    public Integer call() {
        Vertx vertx = Generator.vertx();
        try (Scratch scratch = Scratch.make();
                OwnProcess node = start(scratch)) {
            URI address = URI.create("http://127.0.0.1:" + node.port());
            asker.accepted("POST", List.of(address.resolve("/v1/leaderboards")), "{\"id\":\"race\"}");
            sentNanos = new AtomicLongArray(rate * (warmUp + seconds) + 1);
            watch(vertx, node.port());
            report(address, 1, rate * warmUp);
            first = rate * warmUp;
            report(address, first + 1, rate * (warmUp + seconds));
        } finally {
            Waits.on(vertx.close());
        }
        new Figures()
                .number("watchers", (long) watchers)
                .number("scores_per_s", (long) rate)
                .number("messages", nanos.getTotalCount())
                .latencies(nanos)
                .text("jdk", Runtime.version().toString())
                .print(System.out);
        return 0;
    }

    private OwnProcess start(Scratch scratch) {
        String connections = Integer.toString(watchers + 100);
        return OwnProcess.node(
                scratch.path(),
                List.of(),
                "http.connections=" + connections,
                "http.address.connections=" + connections);
    }

    private void watch(Vertx vertx, int port) {
        WebSocketClient client = vertx.createWebSocketClient(new WebSocketClientOptions().setMaxConnections(watchers));
        for (int i = 0; i < watchers; i++) {
            Future<WebSocket> socket = client.connect(port, "127.0.0.1", BOARD + "/live");
            Waits.on(socket.onSuccess(open -> open.textMessageHandler(this::told)));
        }
    }

    /** Reports the scores numbered {@code from} to {@code to} at the configured rate. */
    private void report(URI address, int from, int to) {
        List<URI> scores = List.of(address.resolve(BOARD + "/scores"));
        long begin = System.nanoTime();
        for (int score = from; score <= to; score++) {
            long due = begin + (score - from) * TimeUnit.SECONDS.toNanos(1) / rate;
            LockSupport.parkNanos(due - System.nanoTime());
            sentNanos.set(score, System.nanoTime());
            asker.accepted("POST", scores, "{\"user\":\"u1\",\"delta\":1}");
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
