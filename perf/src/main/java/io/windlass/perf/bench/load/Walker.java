package io.windlass.perf.bench.load;

import io.windlass.base.wire.Timestamps;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * A simulated phone that reports its location and receives those of its friends over a WebSocket
 * (RFC 6455). To stay cheap, it counts all messages but parses only a few. Used by one thread.
 */
public final class Walker {
    private static final int BUFFER_BYTES = 16 * 1_024;
    private static final int TEXT = 0x81;
    private static final int MASKED = 0x80;
    private static final int LENGTH_BITS = 0x7F;
    private static final int LENGTH_16 = 126;
    private static final int SAMPLE = 16;
    private static final String HEADER_END = "\r\n\r\n";
    private static final int HANDSHAKE_MILLIS = 30_000;

    /** The text before a location's timestamp, which the message to the friends repeats. */
    private static final byte[] TIME = "\"updated_at\":\"".getBytes(StandardCharsets.US_ASCII);

    /** A source address has a limited range of ports, so large crowds use several addresses. */
    private static final int SOCKETS_PER_ADDRESS = 5_000;

    private static final int SPARE_CONNECTIONS = 100;
    private static final int NANOS_DIGITS = 9;
    private static final int NANOS_AT = "2026-11-22T09:00:00.".length();

    private final SocketChannel channel;
    private final ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES);
    private final int number;
    private long heard;

    /** Receives the timestamps of messages, to compute their delay. */
    public interface Clock {
        /** Reports a message whose location has this nanosecond-of-second in its timestamp. */
        void came(int nanosOfSecond);
    }

    private Walker(SocketChannel channel, int number) {
        this.channel = channel;
        this.number = number;
    }

    /** Connects the phone of a user, and waits for the handshake, which a message must follow. */
    public static Walker connect(int port, int number, Selector selector) throws IOException {
        InetSocketAddress node = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        SocketChannel channel = SocketChannel.open();
        channel.bind(new InetSocketAddress("127.0.0." + (1 + number / SOCKETS_PER_ADDRESS), 0));
        channel.connect(node);
        channel.socket().setTcpNoDelay(true);
        Walker walker = new Walker(channel, number);
        String request = "GET /v1/friends/live?user="
                + user(number)
                + " HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\n"
                + "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";
        walker.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
        walker.awaitHandshake();
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, walker);
        return walker;
    }

    /** The settings with which a node admits {@code count} walkers. */
    public static String[] settings(int count) {
        int connections = count + SPARE_CONNECTIONS;
        return new String[] {"http.connections=" + connections, "http.address.connections=" + connections};
    }

    /** The id of a user. */
    public static String user(int number) {
        return "u" + number;
    }

    /** Reports a location inside the square kilometre that all walkers share. */
    public void move(long step) throws IOException {
        Instant now = Instant.now();
        long nanos = TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
        String text = "{\"op\":\"location\",\"latitude\":37.50"
                + (100 + step % 900)
                + ",\"longitude\":127.00"
                + (100 + number % 900)
                + ",\"time\":\""
                + Timestamps.format(nanos)
                + "\"}";
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        // A mask of zeros changes nothing.
        ByteBuffer frame = ByteBuffer.allocate(bytes.length + 8);
        frame.put((byte) TEXT);
        if (bytes.length < LENGTH_16) {
            frame.put((byte) (MASKED | bytes.length));
        } else {
            frame.put((byte) (MASKED | LENGTH_16)).putShort((short) bytes.length);
        }
        frame.putInt(0).put(bytes).flip();
        write(frame);
    }

    /** Ends the connection. */
    public void close() throws IOException {
        channel.close();
    }

    /** The number of messages received. */
    public long heard() {
        return heard;
    }

    /** Reads the messages that have arrived for the walker of {@code key}. */
    public static void read(SelectionKey key, Clock clock) {
        try {
            ((Walker) key.attachment()).read(clock);
        } catch (IOException e) {
            throw new BenchException("a connection broke: " + e.getMessage(), e);
        }
    }

    private void read(Clock clock) throws IOException {
        if (channel.read(in) < 0) {
            throw new IOException("the node has closed the connection of " + user(number));
        }
        in.flip();
        while (hasMessage(clock)) {
            heard++;
        }
        in.compact();
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private void awaitHandshake() throws IOException {
        channel.socket().setSoTimeout(HANDSHAKE_MILLIS);
        String head = "";
        while (!head.contains(HEADER_END)) {
            int count = channel.socket().getInputStream().read(in.array(), in.position(), in.remaining());
            if (count <= 0) {
                throw new IOException("the handshake of " + user(number) + " has no answer");
            }
            in.position(in.position() + count);
            head = new String(in.array(), 0, in.position(), StandardCharsets.ISO_8859_1);
        }
        if (!head.startsWith("HTTP/1.1 101 ")) {
            throw new IOException(
                    user(number) + " got " + head.lines().findFirst().orElse(""));
        }
        in.flip().position(head.indexOf(HEADER_END) + HEADER_END.length()).compact();
    }

    /** Skips one frame if it has arrived completely. */
    private boolean hasMessage(Clock clock) {
        int at = in.position();
        if (in.remaining() < 4) {
            return false;
        }
        int length = in.get(at + 1) & LENGTH_BITS;
        int head = 2;
        if (length == LENGTH_16) {
            length = in.getShort(at + 2) & 0xFFFF;
            head = 4;
        }
        if (in.remaining() < head + length) {
            return false;
        }
        if (heard % SAMPLE == 0) {
            look(at + head, at + head + length, clock);
        }
        in.position(at + head + length);
        return true;
    }

    private void look(int from, int to, Clock clock) {
        for (int at = from; at < to - TIME.length - NANOS_AT - NANOS_DIGITS; at++) {
            if (isAt(TIME, at)) {
                int nanos = 0;
                for (int i = 0; i < NANOS_DIGITS; i++) {
                    nanos = nanos * 10 + in.get(at + TIME.length + NANOS_AT + i) - '0';
                }
                clock.came(nanos);
                return;
            }
        }
    }

    private boolean isAt(byte[] text, int at) {
        for (int i = 0; i < text.length; i++) {
            if (in.get(at + i) != text[i]) {
                return false;
            }
        }
        return true;
    }
}
