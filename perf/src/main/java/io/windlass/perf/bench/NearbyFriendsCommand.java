package io.windlass.perf.bench;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Generator;
import io.windlass.perf.bench.load.Processes;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Waits;
import io.windlass.perf.bench.load.Walker;
import java.io.IOException;
import java.nio.channels.Selector;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench friends}. */
@Command(
        name = "friends",
        description = {
            "Has users tell where they are, each by its own WebSocket, and counts what their",
            "friends hear: all of them are near, so each location is told to all friends."
        },
        mixinStandardHelpOptions = true)
final class NearbyFriendsCommand implements Callable<Integer> {
    private static final int DIGITS = 3;
    private static final int NANOS_PER_SECOND = 1_000_000_000;
    private static final int CONNECTIONS = 8;
    private static final String WRITES = "windlass_live_writes_total";

    /** After this silence no delivery is on its way any more. */
    private static final long DRAIN_MILLIS = 200;

    @Option(names = "--users", paramLabel = "N", description = "(${DEFAULT-VALUE})")
    private int users = 1_000;

    @Option(names = "--friends", paramLabel = "N", description = "of each (${DEFAULT-VALUE})")
    private int friends = 20;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "locations a second; 0 (default): half of the users have one in flight")
    private int rate;

    @Option(names = "--seconds", paramLabel = "N", description = "(${DEFAULT-VALUE})")
    private int seconds = 5;

    @Option(names = "--warmup", paramLabel = "N", description = "seconds (${DEFAULT-VALUE})")
    private int warmUp = 15;

    @Option(
            names = "--target",
            paramLabel = "127.0.0.1:PORT",
            description = "a running server on this machine; default: a new node")
    private String target = "";

    private final Histogram nanos = new Histogram(DIGITS);
    private final List<Walker> walkers = new ArrayList<>();
    private long moves;

    @Override
    public Integer call() throws IOException {
        try (Subject node = Subject.at(target, Walker.settings(users));
                Selector selector = Selector.open()) {
            befriend(node.address().port());
            for (int i = 0; i < users; i++) {
                walkers.add(Walker.connect(node.address().port(), i, selector));
            }
            // Friends who moved one after the other would share writes more often than real ones.
            Collections.shuffle(walkers, new Random(1));
            drain(selector);
            // A user gets no locations of friends before it has sent its own.
            while (moves < users) {
                moveNext();
            }
            drain(selector);
            // The first request for meters loads classes, which must not fall into the measured
            // time.
            node.meter(WRITES);
            walk(selector, warmUp);
            drain(selector);
            nanos.reset();
            double serverBefore = node.cpuSeconds().orElseThrow();
            double clientBefore = Processes.cpuSeconds(ProcessHandle.current().pid());
            long heardBefore = heard();
            long movesBefore = moves;
            double writesBefore = node.meter(WRITES);
            double took = walk(selector, seconds);
            double writes = node.meter(WRITES) - writesBefore;
            double millions = (heard() - heardBefore) / 1e6;
            double server = node.cpuSeconds().orElseThrow() - serverBefore;
            double client = Processes.cpuSeconds(ProcessHandle.current().pid()) - clientBefore;
            new Figures()
                    .number("users", users)
                    .number("friends", friends)
                    .number("locations_per_s", (moves - movesBefore) / took)
                    .number("deliveries_per_s", millions * 1e6 / took)
                    .number("deliveries_per_write", millions * 1e6 / writes)
                    .latencies(nanos)
                    .number("server_cpu_s_per_million", server / millions)
                    .number("client_cpu_s_per_million", client / millions)
                    .jdk()
                    .print(System.out);
            for (Walker walker : walkers) {
                walker.close();
            }
        }
        return 0;
    }

    /** Makes a ring in which everybody is friends with the nearest on both sides. */
    private void befriend(int port) {

        HttpClient client = Generator.VERTX.createHttpClient(
                new HttpClientOptions().setPipelining(true).setKeepAlive(true),
                new PoolOptions().setHttp1MaxSize(CONNECTIONS));
        try {
            for (int step = 1; step <= friends / 2; step++) {
                List<Future<?>> all = new ArrayList<>();
                for (int i = 0; i < users; i++) {
                    String path = "/v1/users/" + Walker.user(i) + "/friends/" + Walker.user((i + step) % users);
                    all.add(put(client, port, path));
                }
                Waits.on(Future.all(all));
            }
        } finally {
            Waits.on(client.close());
        }
    }

    private static Future<?> put(HttpClient client, int port, String path) {
        return client.request(HttpMethod.PUT, port, "127.0.0.1", path)
                .compose(request ->
                        request.putHeader("Content-Type", "application/json").send(Buffer.buffer("{}")))
                .compose(response -> response.statusCode() / 100 == 2
                        ? response.end()
                        : Future.failedFuture(path + ": " + response.statusCode()));
    }

    private long heard() {
        return walkers.stream().mapToLong(Walker::heard).sum();
    }

    /** Lets everybody walk for some seconds; returns how long it took. */
    private double walk(Selector selector, int forSeconds) throws IOException {
        long begin = System.nanoTime();
        long end = begin + TimeUnit.SECONDS.toNanos(forSeconds);
        long before = moves;
        long heardBefore = heard();
        while (System.nanoTime() < end) {
            selector.select(key -> Walker.read(key, this::came), 1);
            double allowed = rate > 0
                    ? (System.nanoTime() - begin) / 1e9 * rate
                    : (double) (heard() - heardBefore) / friends + users / 2.0;
            while (moves - before < allowed) {
                moveNext();
            }
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    private void drain(Selector selector) throws IOException {
        int ready;
        do {
            ready = selector.select(key -> Walker.read(key, this::came), DRAIN_MILLIS);
        } while (ready > 0);
    }

    private void moveNext() throws IOException {
        walkers.get((int) (moves % users)).move(moves);
        moves++;
    }

    private void came(int nanosOfSecond) {
        int now = Instant.now().get(ChronoField.NANO_OF_SECOND);
        nanos.recordValue(Math.floorMod(now - nanosOfSecond, NANOS_PER_SECOND));
    }
}
