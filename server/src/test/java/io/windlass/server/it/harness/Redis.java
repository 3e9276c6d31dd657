package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Redis protocol connection that returns raw replies, so that their bytes can be compared. */
public final class Redis implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 60_000;

    private final Socket socket = new Socket();
    private final InputStream in;

    public Redis(int port) throws IOException {
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PATIENCE_MILLIS);
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.setTcpNoDelay(true);
        this.in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
    }

    /** Starts a real Redis with its files in {@code directory}. */
    public static Process server(Path directory, int port, String... options) throws IOException {
        String home = Files.createDirectories(directory).toString();
        List<String> words =
                new ArrayList<>(List.of("redis-server", "--port", Integer.toString(port), "--dir", home, "--save", ""));
        words.addAll(List.of(options));
        Process server = new ProcessBuilder(words).redirectErrorStream(true).start();
        BufferedReader log = server.inputReader();
        String line = log.readLine();
        while (line != null && !line.contains("Ready to accept connections")) {
            line = log.readLine();
        }
        assertNotNull(line, "redis-server has ended");
        return server;
    }

    /** Pipelines commands and returns their raw replies. */
    public List<String> send(List<String> commands) throws IOException {
        return sendWords(
                commands.stream().map(one -> List.of(one.split(" ", -1))).toList());
    }

    /** Pipelines commands whose arguments may contain spaces. */
    public List<String> sendWords(List<List<String>> commands) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (List<String> words : commands) {
            write(out, "*" + words.size());
            for (String word : words) {
                write(out, "$" + word.length());
                write(out, word);
            }
        }
        socket.getOutputStream().write(out.toByteArray());
        List<String> replies = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            replies.add(reply());
        }
        return replies;
    }

    /** The reply to one command. */
    public String send(String command) throws IOException {
        return send(List.of(command)).get(0);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private static void write(ByteArrayOutputStream out, String line) {
        out.writeBytes((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private String reply() throws IOException {
        String head = line();
        int size = "$*%".indexOf(head.charAt(0)) < 0 ? 0 : Integer.parseInt(head.substring(1));
        if (head.charAt(0) == '$') {
            return size < 0 ? head : head + " " + line();
        }
        StringBuilder all = new StringBuilder(head);
        int parts = head.charAt(0) == '%' ? 2 * size : size;
        for (int i = 0; i < parts; i++) {
            all.append(' ').append(reply());
        }
        return all.toString();
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\r'; next = in.read()) {
            if (next < 0) {
                throw new IOException("the connection was closed");
            }
            line.append((char) next);
        }
        in.read();
        return line.toString();
    }
}
