package io.windlass.edge.dns;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A name server on loopback with A and CNAME records (RFC 1035). Its names end with a dot. */
final class ZoneServer {
    private static final int HEADER_BYTES = 12;
    private static final int A = 1;
    private static final int CNAME = 5;
    private static final int NO_ERROR = 0x8180;
    private static final int SERVER_FAILURE = 0x8182;
    private static final int NO_SUCH_NAME = 0x8183;

    /** The last byte of each name's address in 127.0.0.0/24. */
    final Map<String, Integer> hosts = new ConcurrentHashMap<>();

    final Map<String, String> aliases = new ConcurrentHashMap<>();

    /** The names that get no answer. */
    final Set<String> dead = ConcurrentHashMap.newKeySet();

    /** The names of the questions for A records so far. */
    final List<String> asked = new CopyOnWriteArrayList<>();

    volatile boolean isFailing;
    volatile boolean followsAliases = true;

    /** Whether a question is answered only when the next one of its type arrives. */
    volatile boolean isLate;

    private final Map<Boolean, Runnable> held = new ConcurrentHashMap<>();
    private final DatagramSocket socket;

    ZoneServer(Vertx vertx) {
        socket = vertx.createDatagramSocket();
        socket.handler(packet -> answer(packet.data(), packet.sender().port()));
        socket.listen(0, "127.0.0.1").await();
    }

    InetSocketAddress address() {
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), socket.localAddress().port());
    }

    private void answer(Buffer query, int port) {
        StringBuilder labels = new StringBuilder();
        int at = HEADER_BYTES;
        for (; query.getByte(at) > 0; at += 1 + query.getByte(at)) {
            labels.append(query.getString(at + 1, at + 1 + query.getByte(at))).append('.');
        }
        String name = labels.toString();
        boolean isForAddress = query.getShort(at + 1) == A;
        if (isForAddress) {
            asked.add(name);
        }
        if (dead.contains(name)) {
            return;
        }
        Buffer answer = query.getBuffer(0, at + 5).setUnsignedShort(10, 0);
        boolean exists = aliases.containsKey(name) || hosts.containsKey(name);
        if (aliases.containsKey(name)) {
            add(answer, name, CNAME, wire(aliases.get(name)));
            name = followsAliases ? aliases.get(name) : name;
        }
        if (isForAddress && hosts.containsKey(name)) {
            add(answer, name, A, Buffer.buffer().appendInt(0x7F00_0000 + hosts.get(name)));
        }
        int code = exists ? NO_ERROR : NO_SUCH_NAME;
        answer.setUnsignedShort(2, isFailing ? SERVER_FAILURE : code);
        Runnable send = () -> socket.send(answer, port, "127.0.0.1");
        if (isLate) {
            Optional.ofNullable(held.put(isForAddress, send)).ifPresent(Runnable::run);
        } else {
            send.run();
        }
    }

    private static void add(Buffer answer, String owner, int type, Buffer data) {
        answer.setUnsignedShort(6, answer.getUnsignedShort(6) + 1);
        answer.appendBuffer(wire(owner)).appendUnsignedShort(type).appendUnsignedShort(1);
        answer.appendInt(300).appendUnsignedShort(data.length()).appendBuffer(data);
    }

    private static Buffer wire(String name) {
        Buffer labels = Buffer.buffer();
        for (String label : name.split("\\.", -1)) {
            labels.appendByte((byte) label.length()).appendString(label);
        }
        return labels;
    }
}
