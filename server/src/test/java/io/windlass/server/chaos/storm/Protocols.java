package io.windlass.server.chaos.storm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LineBasedFrameDecoder;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.vertx.core.json.JsonObject;
import io.windlass.server.chaos.storm.Protocol.Answer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** The protocols of a storm, and the bytes of their requests. */
final class Protocols {
    private static final int MESSAGE_BYTES_MAX = 1 << 20;
    private static final short PRODUCE_VERSION = 7;
    private static final int TEXT_FRAME = 0x81;
    private static final int MASKED_WITH_SHORT_LENGTH = 0xFE;

    private Protocols() {}

    /** A batch is useful only if no item of it was refused. */
    static Protocol http() {
        return (pipeline, onReady) -> {
            pipeline.addAfter(StormClient.TLS, "answers", new HttpResponseDecoder());
            onReady.run();
            return new HttpAnswers();
        };
    }

    private static final class HttpAnswers implements Protocol.Decoder {
        private static final String REFUSED_ITEM = "\"http_status\":5";

        private String tail = "";
        private int status;
        private boolean hasRefusedItem;

        @Override
        public Optional<Answer> read(Object message) {
            if (message instanceof HttpResponse head) {
                status = head.status().code();
                hasRefusedItem = false;
            }
            if (message instanceof HttpContent part) {
                String text = tail + part.content().toString(ISO_8859_1);
                hasRefusedItem |= text.contains(REFUSED_ITEM);
                tail = text.substring(Math.max(0, text.length() - REFUSED_ITEM.length() + 1));
            }
            if (!(message instanceof LastHttpContent last)) {
                return Optional.empty();
            }
            boolean isUseful =
                    status < 300 && !hasRefusedItem && last.decoderResult().isSuccess();
            return Optional.of(Answer.inOrder(isUseful, hasRefusedItem ? "items" : Integer.toString(status)));
        }
    }

    /** {@code headers} are whole lines. */
    static byte[] httpRequest(String line, String headers, String body) {
        String head = line + " HTTP/1.1\r\nHost: storm\r\n" + headers + "Content-Length: " + body.length();
        return (head + "\r\n\r\n" + body).getBytes(UTF_8);
    }

    /** {@code /v1/stream}; the id of a request is its number. */
    static Protocol webSocket(String headers) {
        String upgrade = """
                Connection: Upgrade\r
                Upgrade: websocket\r
                Sec-WebSocket-Version: 13\r
                Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
                """;
        return (pipeline, onReady) -> {
            pipeline.addAfter(StormClient.TLS, "answers", new HttpResponseDecoder());
            send(pipeline, httpRequest("GET /v1/stream", headers + upgrade, ""));
            return message -> {
                if (message instanceof HttpResponse head && head.status().code() == 101) {
                    pipeline.replace("answers", "frames", new WebSocket13FrameDecoder(false, false, MESSAGE_BYTES_MAX));
                    onReady.run();
                }
                return message instanceof TextWebSocketFrame frame
                        ? reply(new JsonObject(frame.text()))
                        : Optional.empty();
            };
        };
    }

    private static Optional<Answer> reply(JsonObject message) {
        return Optional.ofNullable(message.getInteger("status"))
                .map(status -> new Answer(
                        OptionalLong.of(Long.parseLong(message.getString("id"))), status < 300, status.toString()));
    }

    /** A frame for a text of 126 bytes or more, with a mask of zeros. */
    static byte[] webSocketFrame(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return ByteBuffer.allocate(bytes.length + Long.BYTES)
                .put((byte) TEXT_FRAME)
                .put((byte) MASKED_WITH_SHORT_LENGTH)
                .putShort((short) bytes.length)
                .putInt(0)
                .put(bytes)
                .array();
    }

    /** For commands that answer with a number. */
    static Protocol redis(String key) {
        return (pipeline, onReady) -> {
            pipeline.addAfter(StormClient.TLS, "answers", new LineBasedFrameDecoder(MESSAGE_BYTES_MAX));
            send(pipeline, ("AUTH " + key + "\r\n").getBytes(UTF_8));
            AtomicBoolean isReady = new AtomicBoolean();
            return message -> {
                if (!isReady.getAndSet(true)) {
                    onReady.run();
                    return Optional.empty();
                }
                String line = ((ByteBuf) message).toString(UTF_8);
                return Optional.of(Answer.inOrder(line.startsWith(":"), line));
            };
        };
    }

    /** For {@link #produce}. */
    static Protocol kafka(String key) {
        return (pipeline, onReady) -> {
            pipeline.addAfter(
                    StormClient.TLS,
                    "answers",
                    new LengthFieldBasedFrameDecoder(MESSAGE_BYTES_MAX, 0, Integer.BYTES, 0, 2 * Integer.BYTES));
            byte[] token = ("\0storm\0" + key).getBytes(UTF_8);
            send(pipeline, kafkaRequest(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) 1));
            send(pipeline, kafkaRequest(new SaslAuthenticateRequestData().setAuthBytes(token), (short) 1));
            AtomicInteger greetingsLeft = new AtomicInteger(2);
            return message -> {
                if (greetingsLeft.get() == 0) {
                    return Optional.of(produced((ByteBuf) message));
                }
                if (greetingsLeft.decrementAndGet() == 0) {
                    onReady.run();
                }
                return Optional.empty();
            };
        };
    }

    private static Answer produced(ByteBuf response) {
        var read = new ProduceResponseData(new ByteBufferAccessor(response.nioBuffer()), PRODUCE_VERSION);
        Errors error = Errors.forCode(
                read.responses().iterator().next().partitionResponses().get(0).errorCode());
        return Answer.inOrder(error == Errors.NONE, error.name());
    }

    /** A compressed batch for the first partition of a topic, which waits for all replicas. */
    static byte[] produce(String topic, List<String> values) {
        SimpleRecord[] records = values.stream()
                .map(value -> new SimpleRecord(value.getBytes(UTF_8)))
                .toArray(SimpleRecord[]::new);
        var partition = new ProduceRequestData.PartitionProduceData()
                .setRecords(MemoryRecords.withRecords(Compression.gzip().build(), records));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData().setName(topic).setPartitionData(List.of(partition)));
        return kafkaRequest(request, PRODUCE_VERSION);
    }

    private static byte[] kafkaRequest(ApiMessage body, short version) {
        RequestHeader header = new RequestHeader(ApiKeys.forId(body.apiKey()), version, "storm", 0);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), body, version);
        return ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                .putInt(bytes.remaining())
                .put(bytes)
                .array();
    }

    private static void send(ChannelPipeline pipeline, byte[] bytes) {
        var _ = pipeline.writeAndFlush(Unpooled.wrappedBuffer(bytes));
    }
}
