package io.windlass.perf.bench;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.windlass.perf.bench.load.BatchScript;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.JsonTransfers;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.TargetOption;
import io.windlass.perf.bench.load.Waits;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench webhooks}. */
@Command(
        name = "webhooks",
        description = "Deliveries of a backlog of transfers to one slow receiver on this machine.",
        mixinStandardHelpOptions = true)
final class DeliveriesCommand implements Runnable {
    private static final String WEBHOOK = "/v1/webhooks/bench";
    private static final int ACCOUNTS = 100;
    private static final int BATCH = 1_000;
    private static final int ROUNDS = 3;

    @Mixin
    private TargetOption target;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "deliveries of the warm-up and of each round (${DEFAULT-VALUE})")
    private int count = 5_000;

    @Option(names = "--millis", paramLabel = "N", description = "until the receiver answers (${DEFAULT-VALUE})")
    private int millis = 200;

    /** The ends of the warm-up and of the rounds. Both fields are used on the receiver's loop. */
    private final List<Long> endNanos = new ArrayList<>();

    private long received;

    @Override
    public void run() {
        if (count < 1 || millis < 1) {
            throw new BenchException("--count and --millis must be above 0");
        }
        Vertx vertx = Vertx.vertx();
        try {
            target.measure(subject -> measure(subject, vertx));
        } finally {
            Waits.on(vertx.close());
        }
    }

    private Figures measure(Subject subject, Vertx vertx) {
        Promise<List<Long>> done = Promise.promise();
        HttpServer receiver = vertx.createHttpServer()
                .requestHandler(request -> vertx.setTimer(millis, timer -> {
                    request.response().end();
                    if (++received % count == 0) {
                        endNanos.add(System.nanoTime());
                    }
                    if (endNanos.size() > ROUNDS) {
                        done.tryComplete(List.copyOf(endNanos));
                    }
                }));
        String url =
                "http://127.0.0.1:" + Waits.on(receiver.listen(0, "127.0.0.1")).actualPort();
        JsonTransfers transfers = Funded.at(subject, ACCOUNTS).transfers();
        subject.send("PUT", WEBHOOK, "{\"url\":\"" + url + "\",\"events\":[\"transfer.succeeded\"]}");
        try (Load load = Load.connect(subject, 1, 1)) {
            load.all(new BatchScript((out, number) -> transfers.write(out), BATCH, (ROUNDS + 1L) * count));
        }
        List<Long> ends = Waits.on(done.future());
        subject.send("DELETE", WEBHOOK, "");

        Figures figures = new Figures().number("receiver_millis", millis);
        for (int round = 1; round <= ROUNDS; round++) {
            figures.number(
                    "round" + round + "_deliveries_per_s", count * 1e9 / (ends.get(round) - ends.get(round - 1)));
        }
        return figures;
    }
}
