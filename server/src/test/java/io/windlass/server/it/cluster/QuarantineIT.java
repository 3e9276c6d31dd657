package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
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

/** A replica whose rows differ from the others' is detected and stops answering. */
@Tag("release")
@Tag("recovery")
class QuarantineIT {
    private static final String LOG = "00000000000000000001.log";
    private static final int SEGMENT_HEAD = 64;
    private static final int READ_BYTES = 1 << 16;

    /** More than lie between two positions at which replicas compare their rows. */
    private static final int TRANSFERS = 4_500;

    @TempDir
    private Path directory;

    @Test
    void aReplicaThatDivergesIsQuarantinedWhileTheOthersGoOn() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.run("start");
            Client first = cluster.client(1);
            first.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            first.put("/v1/accounts/alice", Bodies.account("customer")).expect(201);
            first.put("/v1/accounts/planted", Bodies.account("customer")).expect(201);
            // given a node whose log says something else, with a checksum that fits
            cluster.run("kill", "3");
            rename(log(cluster.data(3)), "planted", "plantet");
            VerbRun.of("replay", "--data", cluster.data(3).toString(), "--accept", "1")
                    .done();
            cluster.run("restart", "3");
            // when the replicas compare their rows
            first.post("/v1/transfers/batch", batch()).expect(200);
            // then that one says what it is, and nothing else
            Client third = cluster.client(3).plain();
            Await.untilAsserted(() -> third.get("/v1/audit/digest?partition=1").has("/quarantined", "true"));
            third.get("/v1/info").has("/partitions/0/role", "quarantined");
            third.get("/health/ready").expect(503);
            third.get("/v1/accounts/plantet").expect(503);
            assertTrue(third.get("/metrics").body().contains("quarantined{partition=\"1\"} 1"));
            first.get("/v1/accounts/alice").expect(200).has("/posted", TRANSFERS + ".00");
            first.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "alice", "1.00", "after"))
                    .expect(200);
        }
    }

    /** The first segment; its name ends with its size while it is being filled. */
    private static Path log(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("partitions/1"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(LOG))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static String batch() {
        return IntStream.range(0, TRANSFERS)
                .mapToObj(number -> Bodies.transfer("bank", "alice", "1.00", "t-" + number))
                .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
    }

    /** Changes a word in the frames at the beginning of a log. */
    private static void rename(Path log, String from, String to) throws IOException {
        try (FileChannel file = FileChannel.open(log, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.allocate(READ_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            file.read(bytes, 0);
            bytes.flip();
            int at = SEGMENT_HEAD;
            for (var head = LogFrameHeader.read(bytes, at); head.isPresent(); ) {
                byte[] payload = new byte[head.get().length() - LogFrameHeader.BYTES];
                bytes.get(at + LogFrameHeader.BYTES, payload);
                String text = new String(payload, StandardCharsets.ISO_8859_1).replace(from, to);
                ByteBuffer frame = ByteBuffer.allocate(head.get().length());
                head.get().write(frame, text.getBytes(StandardCharsets.ISO_8859_1));
                file.write(frame.flip(), at);
                at += head.get().length();
                head = LogFrameHeader.read(bytes, at);
            }
        }
    }
}
