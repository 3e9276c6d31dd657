package io.windlass.edge.cluster;

import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Queue;

/** A peer that sends arbitrary bytes. */
final class RawPeer implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 20_000;

    private final Socket socket;
    private final Queue<FrameKind> frames = new ArrayDeque<>();
    private final FrameReader reader = new FrameReader(1 << 20, new FrameReader.Receiver() {
        @Override
        public void frame(FrameKind kind, long number, byte[] payload) {
            frames.add(kind);
        }

        @Override
        public void broken(String why) {
            throw new AssertionError(why);
        }
    });

    RawPeer(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(PATIENCE_MILLIS);
    }

    /** Connects to a port of this machine. */
    static RawPeer connect(int port) throws IOException {
        return new RawPeer(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    RawPeer send(Frame frame) throws IOException {
        send(frame.head());
        for (byte[] part : frame.parts()) {
            send(part);
        }
        return this;
    }

    RawPeer send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    /** Says who it is and whom it means. */
    RawPeer hello(PeerHello hello) throws IOException {
        return send(Frame.of(FrameKind.HELLO, 0, hello.write()));
    }

    /** The kind of the next frame. */
    FrameKind next() throws IOException {
        while (frames.isEmpty()) {
            if (!read()) {
                throw new AssertionError("the connection has ended");
            }
        }
        return frames.remove();
    }

    /** Waits until the other side has closed it. */
    void awaitEnd() throws IOException {
        try {
            while (read()) {
                frames.clear();
            }
        } catch (SocketTimeoutException late) {
            throw new AssertionError("it is still open", late);
        } catch (IOException reset) {
            // Closed with bytes unread.
            return;
        }
    }

    private boolean read() throws IOException {
        InputStream input = socket.getInputStream();
        byte[] bytes = new byte[4_096];
        int count = input.read(bytes);
        if (count > 0) {
            reader.feed(Unpooled.wrappedBuffer(bytes, 0, count));
        }
        return count >= 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
