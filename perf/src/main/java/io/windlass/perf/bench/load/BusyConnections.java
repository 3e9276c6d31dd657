package io.windlass.perf.bench.load;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Many connections to one server. Each has one request under way at a time, whose reply is read and dropped. */
public final class BusyConnections implements AutoCloseable {
    private static final String LENGTH = "content-length:";

    private final List<Socket> sockets = new ArrayList<>();
    private final List<InputStream> inputs = new ArrayList<>();
    private final boolean isHttp;

    /** The server speaks HTTP, or else RESP. */
    public BusyConnections(int port, int count, boolean isHttp) {
        this.isHttp = isHttp;
        try {
            for (int i = 0; i < count; i++) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
                sockets.get(i).setTcpNoDelay(true);
                inputs.add(new BufferedInputStream(sockets.get(i).getInputStream()));
            }
        } catch (IOException e) {
            throw new BenchException("the server takes no connection", e);
        }
    }

    /** Sends a request on each connection, then reads all replies, until {@code count} are answered. */
    public void exchange(int count, Supplier<String> request) {
        try {
            for (int done = 0; done < count; done += sockets.size()) {
                int used = Math.min(sockets.size(), count - done);
                for (int i = 0; i < used; i++) {
                    sockets.get(i).getOutputStream().write(request.get().getBytes(StandardCharsets.UTF_8));
                }
                for (int i = 0; i < used; i++) {
                    if (isHttp) {
                        skipResponse(inputs.get(i));
                    } else {
                        skipReply(inputs.get(i));
                    }
                }
            }
        } catch (IOException e) {
            throw new BenchException("the server does not answer", e);
        }
    }

    @Override
    public void close() {
        try {
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void skipResponse(InputStream in) throws IOException {
        String status = OwnRedis.line(in);
        if (!status.contains(" 200")) {
            throw new BenchException("the node answers " + status);
        }
        long length = 0;
        for (String header = OwnRedis.line(in); !header.isEmpty(); header = OwnRedis.line(in)) {
            if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                length = Long.parseLong(header.substring(LENGTH.length()).strip());
            }
        }
        in.skipNBytes(length);
    }

    private static void skipReply(InputStream in) throws IOException {
        for (int left = 1; left > 0; left--) {
            String line = OwnRedis.line(in);
            switch (line.charAt(0)) {
                case '*' -> left += Integer.parseInt(line.substring(1));
                case '$' -> OwnRedis.line(in);
                default -> throw new BenchException("Redis answers " + line);
            }
        }
    }
}
