package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.access.KafkaRequests;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single requests of the Kafka protocol, sound ones and others. */
class KafkaWireIT {
    private static final int GREEDY_CLIENTS = 300;
    private static final int ANNOUNCED = 8 << 20;

    @TempDir
    private Path directory;

    @Test
    void whatIsAdvertisedIsServedAndABrokenRequestEndsNoOtherConnection() throws Exception {
        int port = Launch.freePort();
        List<Socket> greedy = new ArrayList<>();
        try (RunningServer server = Launch.on(directory)
                        .asProcess()
                        .with("queue.port=" + port)
                        .startReady();
                Line line = new Line(port)) {
            for (ApiVersion api : versions(line)) {
                ApiKeys key = ApiKeys.forId(api.apiKey());
                server.client().put("/v1/topics/k-1", "{}");
                int first = key == ApiKeys.PRODUCE ? 3 : api.minVersion();
                for (int version = first; version <= api.maxVersion(); version++) {
                    assertTrue(line.call(key, version).hasRemaining(), key + " " + version);

                    assertFalse(
                            KafkaRequests.errors(line.socket, key, version).contains(Errors.UNKNOWN_SERVER_ERROR),
                            key + " " + version);
                }
            }
            for (int i = 0; i < GREEDY_CLIENTS; i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                new DataOutputStream(socket.getOutputStream()).writeInt(ANNOUNCED);
                socket.getOutputStream().write(i);
                greedy.add(socket);
            }
            try (Line broken = new Line(port)) {
                broken.send(new byte[] {0, 3, 0, 9, 0, 0, 0, 1, -1, -1, 0, 127, 127, 127, 127});
                assertTrue(broken.isClosed());
            }
            try (Line large = new Line(port)) {
                large.send(new byte[ANNOUNCED]);
                assertTrue(large.isClosed());
            }
            assertTrue(line.call(ApiKeys.METADATA, 9).hasRemaining());
            assertTrue(server.client()
                    .get("/metrics")
                    .expect(200)
                    .body()
                    .lines()
                    .filter(one -> one.startsWith("windlass_internal_errors"))
                    .allMatch(one -> one.endsWith(" 0.0")));
        } finally {
            for (Socket socket : greedy) {
                socket.close();
            }
        }
    }

    private static List<ApiVersion> versions(Line line) throws IOException {
        ByteBuffer answer = line.call(ApiKeys.API_VERSIONS, 0);
        ApiVersionsResponseData data = new ApiVersionsResponseData(new ByteBufferAccessor(answer), (short) 0);
        assertEquals(0, data.errorCode());
        return List.copyOf(data.apiKeys());
    }

    /** A connection that waits for each answer. */
    private static final class Line implements AutoCloseable {
        private final Socket socket;
        private final DataOutputStream out;
        private final DataInputStream in;
        private int number;

        Line(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout(20_000);
            out = new DataOutputStream(socket.getOutputStream());
            in = new DataInputStream(socket.getInputStream());
        }

        /** Sends a request without a body; returns the answer after its correlation id. */
        ByteBuffer call(ApiKeys key, int version) throws IOException {
            ApiMessage request = ApiMessageType.fromApiKey(key.id).newRequest();
            if (request instanceof ProduceRequestData produce) {
                produce.setAcks((short) -1);
            }
            if (request instanceof DescribeAclsRequestData acls) {
                // Kafka's parser refuses the filter 0; 1 matches all.
                acls.setResourceTypeFilter((byte) 1).setOperation((byte) 1).setPermissionType((byte) 1);
            }
            number++;
            RequestHeaderData head = new RequestHeaderData()
                    .setRequestApiKey(key.id)
                    .setRequestApiVersion((short) version)
                    .setCorrelationId(number)
                    .setClientId("test");
            short headVersion = key.requestHeaderVersion((short) version);
            ByteBuffer bytes = RequestUtils.serialize(head, headVersion, request, (short) version);
            byte[] sent = new byte[bytes.remaining()];
            bytes.get(sent);
            send(sent);
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            ByteBuffer read = ByteBuffer.wrap(answer);
            assertEquals(number, read.getInt());
            return read;
        }

        void send(byte[] request) throws IOException {
            out.writeInt(request.length);
            out.write(request);
            out.flush();
        }

        boolean isClosed() throws IOException {
            try {
                return in.read() < 0;
            } catch (SocketException gone) {
                return true;
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
