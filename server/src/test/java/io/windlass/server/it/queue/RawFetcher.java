package io.windlass.server.it.queue;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** A consumer of the clicks with a small receive buffer, which reads its answers only when it is told to. */
public final class RawFetcher implements AutoCloseable {
    private static final short VERSION = 11;
    private static final RequestHeader HEADER = new RequestHeader(ApiKeys.FETCH, VERSION, "test", 1);

    private final Socket socket = new Socket();

    public RawFetcher(int port) throws IOException {
        socket.setReceiveBufferSize(1 << 16);
        socket.setSoTimeout(60_000);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    public void ask(long offset) throws IOException {
        var partition =
                new FetchRequestData.FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(4 << 20);
        var topic = new FetchRequestData.FetchTopic().setTopic("clicks").setPartitions(List.of(partition));
        ByteBuffer bytes =
                new FetchRequest(new FetchRequestData().setTopics(List.of(topic)), VERSION).serializeWithHeader(HEADER);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                        .putInt(bytes.remaining())
                        .put(bytes)
                        .array());
    }

    /** The values of the next answer, whose checksums must be right; none after a refusal. */
    public List<String> read() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        var answer =
                (FetchResponse) AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), HEADER);
        List<String> values = new ArrayList<>();
        for (var batch : FetchResponse.recordsOrFail(
                        answer.data().responses().get(0).partitions().get(0))
                .batches()) {
            batch.ensureValid();
            batch.forEach(record ->
                    values.add(StandardCharsets.UTF_8.decode(record.value()).toString()));
        }
        return values;
    }

    /** The values from the first one on, up to the end or a refusal. */
    public List<String> readAll() throws IOException {
        List<String> values = new ArrayList<>();
        do {
            ask(values.size());
        } while (values.addAll(read()));
        return values;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
