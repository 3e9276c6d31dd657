package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.Tracer;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A single node outlives a failing disk and damaged files, names them, and goes on when they are mended. */
@Tag("full")
class DiskFailureIT {
    private static final int TRANSFERS = 50;
    private static final String SEGMENT = "partitions/1/00000000000000000001.log";

    @TempDir
    private Path directory;

    @Tag("release")
    @ParameterizedTest
    @ValueSource(strings = {"fdatasync", "pwrite64"})
    void aDiskThatFailsAcknowledgesNothingUntilItIsRepaired(String call) throws Exception {
        Tracer.assumeHere(directory);
        Path data = directory.resolve("data");
        try (RunningServer server = launch(data).startReady()) {
            Client http = server.client().plain();
            fill(http);
            try (Tracer tracer = Tracer.failing(call, server.pid(), directory)) {
                assertTrue(tracer.isAttached() && server.isAlive(), server::stderr);
                assertThrows(IOException.class, () -> acknowledge(http, "lost-1"));
                server.awaitError("its disk failed, Input/output error");
            }
            awaitReady(http);
            everythingIsThere(http);
        }
        try (RunningServer server = launch(data).startReady()) {
            everythingIsThere(server.client().plain());
        }
    }

    @Test
    void aCommittedFrameThatIsDamagedStopsItsPartitionUntilTheFileIsRestored() throws IOException {
        Path data = directory.resolve("data");
        try (RunningServer server = launch(data).startReady()) {
            fill(server.client().plain());
            server.kill();
        }
        Path segment = data.resolve(SEGMENT);
        long at = indexOf(Files.readAllBytes(segment), "t-7");
        flip(segment, at);
        byte[] damaged = Files.readAllBytes(segment);
        int port = Launch.freePort();
        Client http = new Client(URI.create("http://127.0.0.1:" + port)).plain();
        try (RunningServer server = launch(data).with("http.port=" + port).start()) {
            server.awaitError("Restore this file");
            String detail = http.get("/health/ready").expect(503).at("/detail");
            assertTrue(detail.contains(SEGMENT), detail);
            long offset = Long.parseLong(detail.replaceFirst(".* at offset (\\d+).*", "$1"));
            assertTrue(offset <= at && at - offset < 1 << 18, detail);
            String refusal = http.get("/v1/accounts/alice").expect(503).body();
            assertTrue(refusal.contains(SEGMENT), refusal);
            assertEquals(ByteBuffer.wrap(damaged), ByteBuffer.wrap(Files.readAllBytes(segment)));

            flip(segment, at);
            awaitReady(http);
            everythingIsThere(http);
        }
    }

    @Test
    void aDamagedFileOfIdsRefusesOnlyTheTransfersThatNeedIt() throws IOException {
        Path data = directory.resolve("data");
        try (RunningServer server =
                launch(data).with("ids.hot=1024").with("ids.sealed=1024").startReady()) {
            Client http = server.client().plain();
            fill(http);
            for (int round = 0; round < 5; round++) {
                batch(http, round);
            }
            server.awaitError("ids up to");
            batch(http, 5);
            Path file;
            try (Stream<Path> all = Files.list(data.resolve("partitions/1/archive"))) {
                file = all.filter(one -> one.toString().endsWith(".sealed"))
                        .sorted()
                        .findFirst()
                        .orElseThrow();
            }
            flip(file, Files.size(file) / 2);

            String results = batch(http, 0);

            assertTrue(results.contains("replica-behind") && results.contains("SUCCEEDED"), results);
            String id = results.replaceFirst("(?s).*?(b-0-\\d+)[^}]*replica-behind.*", "$1");
            String refusal =
                    http.post(Bodies.TRANSFER_PATH, body(id)).expect(503).body();
            assertTrue(refusal.contains(file.getFileName().toString()), refusal);
            acknowledge(http, "new");
            http.get("/v1/accounts/alice/balance").has("/posted", "6051.00");
            flip(file, Files.size(file) / 2);
            assertFalse(batch(http, 0).contains("replica-behind"));
        }
    }

    private static String batch(Client http, int round) {
        String all = IntStream.range(0, 1_000)
                .mapToObj(i -> body("b-" + round + "-" + i))
                .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
        return http.post("/v1/transfers/batch", all).expect(200).body();
    }

    private static void awaitReady(Client http) {
        Await.untilAsserted(() -> http.get("/health/ready").expect(200));
    }

    private static Launch launch(Path data) {
        return Launch.on(data).asProcess().with("log.segment.bytes=1048576");
    }

    private static void fill(Client http) {
        http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
        http.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
        for (int i = 1; i <= TRANSFERS; i++) {
            http.post(Bodies.TRANSFER_PATH, body("t-" + i)).expect(200);
        }
    }

    /** Throws if the answer is anything but an acknowledgement. */
    private static void acknowledge(Client http, String id) throws IOException {
        Got got = http.tryPost(Bodies.TRANSFER_PATH, body(id));
        if (got.status() != 200) {
            throw new IOException("not acknowledged: " + got.body());
        }
    }

    /** All acknowledged ones are there; the one without an answer is there or not, never twice. */
    private static void everythingIsThere(Client http) {
        for (int i = 1; i <= TRANSFERS; i++) {
            Got again = http.post(Bodies.TRANSFER_PATH, body("t-" + i)).expect(200);
            assertTrue(again.isReplay(), again.body());
            again.has("/position", "1:" + (i + 3));
        }
        http.post(Bodies.TRANSFER_PATH, body("lost-1")).expect(200);
        String all = (TRANSFERS + 1) + ".00";
        http.get("/v1/accounts/alice/balance").expect(200).has("/posted", all);
        http.get("/v1/audit/trial-balance").expect(200).has("/balanced", "true");
    }

    private static String body(String id) {
        return Bodies.transfer("bank", "alice", "1.00", id);
    }

    private static long indexOf(byte[] bytes, String text) {
        int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
        assertTrue(at > 0, "the log does not have " + text);
        return at;
    }

    private static void flip(Path file, long at) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, at);
            one.put(0, (byte) (one.get(0) ^ 1)).flip();
            channel.write(one, at);
        }
    }
}
