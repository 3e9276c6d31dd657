package io.windlass.perf.bench.load;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A Redis process without persistence, and a connection to it; stopped on close. */
public final class OwnRedis implements AutoCloseable {
    private static final int TRIES = 100;
    private static final int TRY_MILLIS = 50;

    private final Process process;
    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;

    /** Starts Redis with its files in {@code directory}. */
    public OwnRedis(Path directory) {
        try {
            int port = EmptyServer.freePort();
            process = new ProcessBuilder(
                            "redis-server",
                            "--bind",
                            "127.0.0.1",
                            "--port",
                            Integer.toString(port),
                            "--save",
                            "",
                            "--dir",
                            directory.toString())
                    .redirectOutput(directory.resolve("redis.log").toFile())
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
            socket = connect(port);
            in = new BufferedInputStream(socket.getInputStream());
            out = new BufferedOutputStream(socket.getOutputStream());
        } catch (IOException e) {
            throw new BenchException("redis-server does not start: is it installed?", e);
        }
    }

    /** Sends a command, and returns its reply: a number, a text or a list of those. */
    public Object ask(List<String> words) {
        try {
            write("*" + words.size());
            for (String word : words) {
                write("$" + word.length());
                write(word);
            }
            out.flush();
            return read();
        } catch (IOException e) {
            throw new BenchException("Redis does not answer", e);
        }
    }

    public int port() {
        return socket.getPort();
    }

    /** CPU time it has used, in seconds. */
    public double cpuSeconds() {
        return Processes.cpuSeconds(process.pid());
    }

    @Override
    public void close() {
        process.destroy();
    }

    private static Socket connect(int port) throws IOException {
        for (int i = 1; ; i++) {
            try {
                return new Socket(InetAddress.getLoopbackAddress(), port);
            } catch (IOException e) {
                if (i == TRIES) {
                    throw e;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TRY_MILLIS));
            }
        }
    }

    private void write(String line) throws IOException {
        out.write((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    private Object read() throws IOException {
        String line = line(in);
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case ':' -> Long.valueOf(rest);
            case '$' -> text(Integer.parseInt(rest));
            case '*' -> list(Integer.parseInt(rest));
            default -> throw new BenchException("Redis answers " + line);
        };
    }

    private String text(int bytes) throws IOException {
        String text = new String(in.readNBytes(bytes), StandardCharsets.UTF_8);
        line(in);
        return text;
    }

    private List<Object> list(int count) throws IOException {
        List<Object> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            items.add(read());
        }
        return items;
    }

    static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("Redis has closed the connection");
            }
            line.append((char) c);
        }
        return line.toString().strip();
    }
}
