package io.windlass.server.counters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.server.LocalNode;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.it.queue.RawFetcher;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fetch reads only its own bytes, and leaves them in the mapping. Each frame also has a batch of a neighbour. */
@Tag("queue")
@Tag("alone")
class FetchCostIT {
    private static final String TOPIC = "/v1/topics/clicks";
    private static final int BATCHES = 40;
    private static final String OWN = "o".repeat(16_000);
    private static final String NEIGHBOUR = "n".repeat(30_000);

    private final int port = FreePort.next();
    private final NodeThreads threads = new NodeThreads();
    private final List<String> sent =
            IntStream.range(0, BATCHES).mapToObj(i -> i + OWN).toList();
    private LocalNode node;
    private RawFetcher consumer;
    private RandomAccessFile segment;
    private String content;

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        String[] settings = {"queue.port=" + port, "groups.queue.partitions=1", "log.segment.bytes=8388608"};
        node = threads.start(data, settings);
        node.client().put(TOPIC, "{\"partitions\":2}").expect(201);
        for (String value : sent) {
            String body = "{\"messages\":[{\"partition\":0,\"value\":\"%s\"},{\"partition\":1,\"value\":\"%s\"}]}"
                    .formatted(value, NEIGHBOUR);
            node.client().post(TOPIC + "/messages", body).expect(200);
        }
        // A restart drops the newest frames from memory.
        node.close();
        node = threads.start(data, settings);
        Await.until(() -> node.client().get(TOPIC).status() == 200);
        consumer = new RawFetcher(port);
        Await.until(() -> sent.equals(consumer.readAll()));
        Path file = data.resolve(PartitionFiles.log(2001).path(1));
        Await.until(() -> Files.exists(file));
        content = Files.readString(file, StandardCharsets.ISO_8859_1);
        segment = new RandomAccessFile(file.toFile(), "rw");
    }

    @AfterEach
    void stop() throws IOException {
        segment.close();
        consumer.close();
        node.close();
    }

    @Test
    void aFetchedBatchOf16KilobytesStaysOutOfTheHeap() throws Throwable {
        Cost.FETCHED_BATCH_ALLOCATED.check(
                threads.allocated(40, () -> assertEquals(BATCHES, fetch(0).size())) / BATCHES);
    }

    @Test
    void noByteOfANeighbourIsNeeded() throws IOException {
        for (int at = content.indexOf(NEIGHBOUR); at > 0; at = content.indexOf(NEIGHBOUR, at + NEIGHBOUR.length())) {
            segment.seek(at);
            segment.write(new byte[NEIGHBOUR.length()]);
        }

        assertTrue(sent.equals(consumer.readAll()));
        assertTrue(node.client()
                .get(TOPIC + "/partitions/0/messages?offset=7&limit=1")
                .body()
                .contains(sent.get(7)));
    }

    /** The flipped bits lie in the heads of a frame, of its event and of the batch, and in the message. */
    @Test
    void aFlippedBitGivesTheRightMessagesOrARefusal() throws IOException {
        int offset = BATCHES - 2;
        int value = content.indexOf(sent.get(offset));
        List<String> wanted = sent.subList(offset, BATCHES);
        write(value, '!');
        assertEquals(List.of(), fetch(offset));
        write(value, content.charAt(value));

        for (int at = value - 220; at <= value; at++) {
            assertTrue(wanted.equals(fetch(offset)), "before the damage at " + (at - value));
            write(at, content.charAt(at) ^ (1 << (at % 7)));

            List<String> found = fetch(offset);

            assertTrue(found.isEmpty() || wanted.equals(found), "at " + (at - value));
            write(at, content.charAt(at));
        }
    }

    @Test
    void aSegmentThatIsCutUnderItsMappingFailsOnlyTheFetch() throws IOException {
        assertEquals(BATCHES, fetch(0).size());

        segment.setLength(content.indexOf(sent.get(5)) + 5_000L);

        assertEquals(List.of(), fetch(0));
        assertEquals(List.of(), fetch(20));
        node.client().get("/v1/accounts").expect(200);
    }

    private List<String> fetch(long offset) throws IOException {
        consumer.ask(offset);
        return consumer.read();
    }

    private void write(int at, int value) throws IOException {
        segment.seek(at);
        segment.write(value);
    }
}
