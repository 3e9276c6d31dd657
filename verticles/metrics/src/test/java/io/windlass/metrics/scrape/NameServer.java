package io.windlass.metrics.scrape;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import io.windlass.base.client.FreePort;
import java.util.List;
import java.util.stream.IntStream;

/** Answers for the zone {@code test} by UDP and TCP, as RFC 1035 describes it. */
final class NameServer {
    static final int MANY = 200;

    private static final int HEADER_BYTES = 12;
    private static final int UDP_BYTES = 512;

    private NameServer() {}

    /** Returns its port on the loopback address. */
    static int start(Vertx vertx) {
        int port = FreePort.next();
        DatagramSocket udp = vertx.createDatagramSocket();
        udp.handler(asked ->
                udp.send(answer(asked.data(), UDP_BYTES), asked.sender().port(), "127.0.0.1"));
        udp.listen(port, "127.0.0.1").await();
        vertx.createNetServer()
                .connectHandler(socket -> socket.handler(asked -> socket.write(framed(asked))))
                .listen(port, "127.0.0.1")
                .await();
        return port;
    }

    private static Buffer framed(Buffer asked) {
        Buffer answer = answer(asked.slice(2, asked.length()), Integer.MAX_VALUE);
        return Buffer.buffer().appendUnsignedShort(answer.length()).appendBuffer(answer);
    }

    private static Buffer answer(Buffer query, int bytesMax) {
        StringBuilder name = new StringBuilder();
        int at = HEADER_BYTES;
        for (; query.getByte(at) > 0; at += 1 + query.getByte(at)) {
            name.append(query.getString(at + 1, at + 1 + query.getByte(at))).append('.');
        }
        int type = query.getShort(at + 1);
        List<Buffer> records = records(name.toString(), type);
        Buffer answer = query.getBuffer(0, at + 5).setUnsignedShort(10, 0);
        Buffer whole = answer.copy().setUnsignedShort(6, records.size());
        for (Buffer data : records) {
            whole.appendUnsignedShort(0xC000 | HEADER_BYTES).appendUnsignedShort(type);
            whole.appendUnsignedShort(1).appendInt(0).appendUnsignedShort(data.length());
            whole.appendBuffer(data);
        }
        return whole.length() > bytesMax
                ? answer.setUnsignedShort(2, 0x8380)
                : whole.setUnsignedShort(2, records.isEmpty() ? 0x8183 : 0x8180);
    }

    private static List<Buffer> records(String name, int type) {
        return switch (name + " " + type) {
            case "host.test. 1" -> List.of(Buffer.buffer().appendInt(0x7F00_0001));
            case "host.test. 28" -> List.of(Buffer.buffer().appendLong(0).appendLong(1));
            case "host.test. 15" -> List.of(host(Buffer.buffer().appendUnsignedShort(10)));
            case "host.test. 2" -> List.of(host(Buffer.buffer()));
            case "service.test. 33" -> List.of(service(9_100));
            case "many.test. 33" ->
                IntStream.rangeClosed(1, MANY).mapToObj(NameServer::service).toList();
            default -> List.of();
        };
    }

    private static Buffer service(int port) {
        return host(Buffer.buffer().appendInt(0).appendUnsignedShort(port));
    }

    private static Buffer host(Buffer start) {
        return start.appendString("\1a\4test\0");
    }
}
