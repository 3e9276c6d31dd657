package io.windlass.perf.bench.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Clients of server-sent events, on a thread of their own so that they do not delay the generator's
 * loop. They read everything, and parse only the newest event id.
 */
public final class Watchers implements AutoCloseable {
    private static final Pattern ID = Pattern.compile("\nid: 1:([0-9]+)\n");
    private static final int TAIL_BYTES = 1_024;
    private static final long REST_NANOS = 1_000_000;

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 17);
    private final List<SocketChannel> channels = new ArrayList<>();
    private final AtomicLong bytes = new AtomicLong();
    private final InetSocketAddress address;
    private volatile boolean isClosed;

    public Watchers(InetSocketAddress address) throws IOException {
        this.address = address;
        Thread reader = new Thread(this::readAll, "watchers");
        reader.setDaemon(true);
        reader.start();
    }

    /** Connects one more; returns the newest sequence that it has seen, which goes on growing. */
    public AtomicLong add(String query) throws IOException {
        SocketChannel channel = SocketChannel.open(address);
        channels.add(channel);
        channel.write(StandardCharsets.US_ASCII.encode(
                "GET /v1/events?" + query + " HTTP/1.1\r\nHost: bench\r\nAccept: text/event-stream\r\n\r\n"));
        AtomicLong newest = new AtomicLong();
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, newest);
        return newest;
    }

    public long bytes() {
        return bytes.get();
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        for (SocketChannel channel : channels) {
            channel.close();
        }
    }

    private void readAll() {
        try (selector) {
            while (!isClosed) {
                long before = bytes.get();
                selector.selectNow(this::read);
                // Resting after a full buffer would limit a stream to about 100 MB a second.
                if (bytes.get() - before < buffer.capacity()) {
                    LockSupport.parkNanos(REST_NANOS);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A watcher whose connection ends falls behind, which the figures show. */
    private void read(SelectionKey key) {
        try {
            if (((SocketChannel) key.channel()).read(buffer.clear()) < 0) {
                key.cancel();
            }
        } catch (IOException closed) {
            key.cancel();
        }
        bytes.addAndGet(buffer.position());
        byte[] tail = new byte[Math.min(TAIL_BYTES, buffer.position())];
        buffer.get(buffer.position() - tail.length, tail);
        String text = new String(tail, StandardCharsets.ISO_8859_1);
        Matcher id = ID.matcher(text);
        if (id.find(Math.max(0, text.indexOf("\nid: ")))) {
            ((AtomicLong) key.attachment()).set(Long.parseLong(id.group(1)));
        }
    }
}
