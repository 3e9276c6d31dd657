package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.LocalNode;
import io.windlass.server.it.access.KafkaRequests;
import io.windlass.server.it.harness.Launch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job takes more transactional ids than the queue's memory holds. */
@Tag("full")
class TransactionalIdsIT {
    private static final int IDS = 1_200;

    private LocalNode node;
    private Socket socket;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        int port = Launch.freePort();
        node = new LocalNode(data, List.of("queue.port=" + port, "memory.tables=24000000"));
        node.client().put("/v1/topics/sink", "{}").expect(201);
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
    }

    @AfterEach
    void stop() throws IOException {
        socket.close();
        node.close();
    }

    @Test
    void aNewIdWaitsUntilIdleOnesAreEvicted() throws IOException {
        for (int id = 0; id < IDS; id++) {
            assertEquals(Errors.NONE, init(id).error(), "id " + id);
        }
    }

    @Test
    void aNewIdIsRefusedIfAllOthersHaveOpenTransactions() throws IOException {
        InitProducerIdResponse last = init(0);
        for (int id = 0; id < IDS && last.error() == Errors.NONE; id++) {
            var begin = new AddOffsetsToTxnRequestData()
                    .setTransactionalId(name(id))
                    .setProducerId(last.data().producerId())
                    .setProducerEpoch(last.data().producerEpoch());
            KafkaRequests.send(socket, begin, 3);
            last = init(id + 1);
        }

        assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, last.error());
        assertEquals(Errors.NONE, init(0).error());
    }

    private InitProducerIdResponse init(int id) throws IOException {
        var request = new InitProducerIdRequestData().setTransactionalId(name(id));
        return (InitProducerIdResponse) KafkaRequests.send(socket, request.setTransactionTimeoutMs(600_000), 4);
    }

    /** An id of nearly 3,000 bytes. */
    private static String name(int id) {
        return "€".repeat(990) + id;
    }
}
