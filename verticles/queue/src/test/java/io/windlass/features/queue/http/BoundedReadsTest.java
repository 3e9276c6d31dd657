package io.windlass.features.queue.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.Shop;
import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads by HTTP stay small, whatever the stored batches expand to. */
class BoundedReadsTest {
    private final Unpacker unpacker = Batches.unpacker(4_000_000);
    private final Shop shop = new Shop(unpacker);

    @BeforeEach
    void open() {
        shop.put("orders");
    }

    @AfterEach
    void allMemoryIsBack() {
        assertEquals(0, unpacker.memory().used());
    }

    @Test
    void headersCountAsTheObjectsThatTheyBecome() {
        shop.store("orders", Batches.gzipped(Batches.of(20, 0, 10_000), 20));

        assertEquals(List.of(0L, 1L), offsets(shop.read("orders", 0)));
        assertEquals(List.of(18L, 19L), offsets(shop.read("orders", 0, "offset", "18")));
        assertEquals(List.of(0L, 1L), offsets(shop.poll("m1")));
    }

    @Test
    void aStreamGetsALargeBatchInPieces() {
        shop.store("orders", Batches.gzipped(Batches.of(2_500, 0, 0), 2_500));
        LiveTopic.Wanted all = new LiveTopic.Wanted(new Topic.Id(0, "orders"), Optional.empty(), Optional.of("0"));
        LiveTopic live = new LiveTopic(new LivePosition.Asked(all, Optional.empty()), unpacker, () -> Spreading.NONE);

        List<Integer> pieces =
                Stream.generate(() -> shop.news(live).size()).limit(4).toList();

        assertEquals(List.of(1_001, 1_000, 500, 0), pieces, "with the message that begins the stream");
    }

    @Test
    void whileOthersHoldTheMemoryEachReadGetsOneMessage() {
        shop.store("orders", Batches.of(3, 100, 0));
        unpacker.memory().acquire(unpacker.memory().limit());

        assertEquals(List.of(1L), offsets(shop.read("orders", 0, "offset", "1")));
        assertEquals(List.of(0L), offsets(shop.poll("m1", "auto_ack", true)));
        unpacker.memory().release(unpacker.memory().limit());
    }

    @Test
    void readersGoOnBehindADamagedBatch() {
        shop.store("orders", Batches.gzipped(Batches.of(2, 1, 0), 5));
        shop.send("orders", "value", "sound");

        assertEquals(List.of(0L, 1L, 5L), offsets(shop.read("orders", 0)));
        assertEquals(List.of(0L, 1L, 5L), offsets(shop.poll("m1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"partitions", "messages", "keys"})
    void aMessageBeyondTheMemoryIsNamedAndBecomesADeadLetter(String share) {
        shop.send("orders", "value", "small");
        shop.store("orders", Batches.gzipped(Batches.of(1, 3_000_000, 0), 1));
        shop.send("orders", "value", "later");
        Object[] how = {"share", share, "auto_ack", true};

        assertEquals(List.of(0L), offsets(shop.poll("m1", how)));
        assertEquals("message-too-large {\"topic\":\"orders\",\"partition\":0,\"offset\":1}", shop.poll("m1", how));
        assertEquals(List.of(2L), offsets(shop.poll("m1", how)));

        String letters = shop.call("GET /v1/topics/{topic}/dead-letters", "topic", "orders");
        assertEquals(List.of(1L), offsets(letters));
        assertTrue(letters.contains("too large for HTTP") && letters.contains("\"size\":30000"), letters);
        assertEquals("message-too-large {\"offset\":1}", shop.read("orders", 0, "offset", "1"));
    }

    @Test
    void aSoundBatchThatExpandsBeyondTheLimitIsNeverSkipped() {
        shop.store("orders", Batches.gzippedMegabytes(140));
        shop.send("orders", "value", "small");

        assertEquals(List.of(18L), offsets(shop.read("orders", 0, "offset", "18", "limit", "1")));
        assertEquals("message-too-large {\"offset\":138}", shop.read("orders", 0, "offset", "138"));
    }

    private static List<Long> offsets(String answer) {
        return Pattern.compile("\"offset\":(\\d+)")
                .matcher(answer)
                .results()
                .map(found -> Long.valueOf(found.group(1)))
                .toList();
    }
}
