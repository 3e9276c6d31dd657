package io.windlass.edge.node.routing;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.BinaryClient;
import io.windlass.base.client.RawClient;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.cluster.codec.Codecs;
import io.windlass.edge.cluster.codec.RequestHeader;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.routing.FaultyFeature.Stage;
import io.windlass.kernel.partition.Reply;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An exception on the way of a request is the answer to this request and touches no other. */
class FaultsTest {
    /** More than the node takes in at once, so that one that is not given back would be missed. */
    private static final int REPEATS = 2 * FaultyNode.COMMANDS_MAX;

    private static final String GOOD = "{\"stage\":\"good\"}";

    @TempDir
    private static Path files;

    private static FaultyNode node;

    @BeforeAll
    static void start() throws Exception {
        node = new FaultyNode(files);
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "tell, read",
        "tell, weigh",
        "tell, take_in",
        "tell, write",
        "ask, read",
        "ask, ask",
        "ask, write",
        "gather, ask",
        "gather, gather",
        "gather, write",
        "join, ask",
        "join, gather",
        "join, write",
        "prepare, ask",
        "prepare, prepare",
        "prepare, weigh",
        "survey, survey",
        "survey, write"
    })
    void httpAnswersAndNobodyElseNotices(String verb, String stage) throws Exception {
        long before = caught();
        try (RawClient client = new RawClient(node.http.port());
                RawClient neighbour = new RawClient(node.http.port())) {
            for (int i = 0; i < REPEATS; i++) {
                // given a request that throws beside one that does not
                client.post("/v1/faults/" + verb, "{\"stage\":\"" + stage + "\"}");
                neighbour.post("/v1/faults/" + verb, "{\"stage\":\"none\"}");
                // then each has its own answer
                RawClient.Response failed = client.read();
                assertEquals(500, failed.status(), failed.body());
                assertTrue(failed.body().contains("\"code\":\"internal-error\""), failed.body());
                assertTrue(failed.body().contains("\"retry\":\"same-id\""), failed.body());
                assertEquals(GOOD, neighbour.read().body());
            }
        }
        assertEquals(before + REPEATS, caught());
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "weigh", "write"})
    void theBinaryPortAnswersAndGivesCreditBack(String stage) throws Exception {
        try (BinaryClient client = new BinaryClient(node.binary.port())) {
            client.hello("").expect(BinaryClient.HELLO_REPLY);
            long credit = client.creditGiven();
            for (int i = 0; i < REPEATS; i++) {
                client.call(FaultyFeature.TELL, "{\"stage\":\"" + stage + "\"}");
            }
            client.call(FaultyFeature.TELL, "{\"stage\":\"none\"}");
            assertEquals(credit + REPEATS, client.creditGiven());
        }
    }

    @Test
    void aPipelineOfRedisHasAnErrorInThePlaceOfEachFault() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.resp.port())) {
            BufferedReader replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            for (int i = 0; i < REPEATS; i++) {
                String stage = i % 2 == 0 ? "read" : "write";
                String commands = "TELL none\r\nTELL " + stage + "\r\nTELL none\r\nASK " + stage;
                socket.getOutputStream().write((commands + "\r\nPING\r\n").getBytes(US_ASCII));
                assertEquals("$4 good", replies.readLine() + " " + replies.readLine());
                assertFailed(replies);
                assertEquals("$4 good", replies.readLine() + " " + replies.readLine());
                assertFailed(replies);
                assertEquals("+PONG", replies.readLine());
            }
            socket.getOutputStream().write("ASK none\r\nASK ask\r\nASK none\r\n".getBytes(US_ASCII));
            assertEquals("$4 good", replies.readLine() + " " + replies.readLine());
            assertEquals("-ERR", replies.readLine().substring(0, 4));
            assertEquals("$4 good", replies.readLine() + " " + replies.readLine());
        }
    }

    @Test
    void anotherNodeIsAnswered() throws Exception {
        for (Stage stage : List.of(Stage.WEIGH, Stage.TAKE_IN, Stage.WRITE)) {
            for (int i = 0; i < REPEATS; i++) {
                assertFalse(forward(stage).isAccepted());
            }
        }
        assertTrue(forward(Stage.NONE).isAccepted());
    }

    /** The reply to a command that another node sends. */
    private static Reply forward(Stage stage) throws Exception {
        Codecs codecs = node.forwarding.codecs();
        Sink request = new Sink(64);
        new RequestHeader(RequestHeader.Form.COMMANDS, 1, FaultyNode.FEATURE.name()).write(request);
        codecs.commands(FaultyNode.FEATURE).write(FaultyFeature.tell(stage), request);
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        node.run(() -> node.desk.serve("b", request.toBytes(), answer::complete));
        return codecs.replies().read(new Source(answer.get(20, TimeUnit.SECONDS)));
    }

    @Test
    void aWatcherThatThrowsEndsAndTheOthersAreTold() throws Exception {
        try (RawClient client = new RawClient(node.http.port());
                RawClient neighbour = new RawClient(node.http.port())) {
            client.get("/v1/faults/watch?stage=watch");
            assertEquals(200, client.readHead().status());
            assertEquals("", client.readChunk());
            neighbour.get("/v1/faults/watch?stage=none");
            assertEquals(200, neighbour.readHead().status());
            assertEquals("data: " + GOOD + "\n\n", neighbour.readChunk());
        }
    }

    private static void assertFailed(BufferedReader replies) throws IOException {
        String reply = replies.readLine();
        assertTrue(reply.startsWith("-ERR internal error, outcome unknown: read the keys"), reply);
    }

    /** The number of exceptions that were caught on the way of requests. */
    private static long caught() {
        return InternalErrors.count() + node.failures.get();
    }
}
