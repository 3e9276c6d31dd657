package io.windlass.server.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A greedy neighbour floods each other system in turn while payers move money. It ends by filling
 * the disk through the queue. After each flood it deletes its data, and the system must work again.
 *
 * @param mount a file system that the neighbour may fill
 * @param answersMin the payers' answers that each flood lasts at least
 * @param answersMax those after which a flood ends although nothing was refused; the queue goes on
 */
record Neighbour(Path mount, List<String> settings, String heap, int answersMin, int answersMax) {
    private static final int CLIENTS = 2;

    /** Reports a line for each flood, and returns the payers' books. */
    Books run(Consumer<String> report) throws IOException {
        int redisPort = Launch.freePort();
        Launch launch = Launch.on(mount.resolve("data"))
                .withVariable("JDK_JAVA_OPTIONS=-Xmx" + heap)
                .with("resp.port=" + redisPort);
        for (String setting : settings) {
            launch = launch.with(setting);
        }
        try (RunningServer server = launch.startReady();
                Payers payers = new Payers(server.client().plain())) {
            Await.until(() -> payers.answers() >= 2 * answersMin);
            payers.takeP99Micros();
            Await.until(() -> payers.answers() >= answersMin);
            long idle = payers.takeP99Micros();
            report.accept("system=none p99_us=" + idle);
            List<Flood> floods = new Floods(server.client().plain(), redisPort).all();
            for (Flood flood : floods) {
                report.accept(flood(flood, payers, idle, server.client().plain()));
            }
            for (Flood flood : floods) {
                Await.until(() -> flood.request().test(Integer.MAX_VALUE));
            }
            assertTrue(!server.stderr().contains("OutOfMemoryError"), server::stderr);
            return payers.audit();
        }
    }

    private String flood(Flood flood, Payers payers, long idleMicros, Client http) {
        boolean fillsDisk = flood.system().equals("queue");
        AtomicInteger sent = new AtomicInteger();
        AtomicBoolean isRefused = new AtomicBoolean();
        Runnable client = () -> {
            while (payers.answers() < answersMin
                    || !(isRefused.get() || (!fillsDisk && payers.answers() >= answersMax))) {
                if (!flood.request().test(sent.getAndIncrement()) && (!fillsDisk || reportsFullDisk(http))) {
                    isRefused.set(true);
                }
            }
        };
        Await.until(() -> payers.answers() > 0);
        payers.takeP99Micros();
        Stream.generate(() -> CompletableFuture.runAsync(client, task -> new Thread(task).start()))
                .limit(CLIENTS)
                .toList()
                .forEach(CompletableFuture::join);
        long p99 = payers.takeP99Micros();
        if (fillsDisk) {
            http.get("/health/ready?system=wallet").expect(200);
        }
        flood.delete().accept(sent.get());
        Await.untilAsserted(() -> assertEquals(
                "", http.get("/health/ready").json().path("refusing_writes").toString()));
        return String.format(
                Locale.ROOT,
                "system=%s requests=%d limit_reached=%b p99_us=%d times_idle=%.1f",
                flood.system(),
                sent.get(),
                isRefused.get(),
                p99,
                (double) p99 / idleMicros);
    }

    /** A refusal can pass again, so the queue's flood goes on until the node names the disk. */
    private static boolean reportsFullDisk(Client http) {
        Got ready = http.get("/health/ready?system=queue");
        return ready.status() == 507 && ready.body().contains("disk");
    }
}
