package io.windlass.server.it.metrics;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A server that takes mail by SMTP (RFC 5321), one connection at a time, and keeps the texts. */
final class SmallMailServer implements AutoCloseable {
    private final BlockingQueue<String> letters = new LinkedBlockingQueue<>();
    private final ServerSocket port;

    SmallMailServer() throws IOException {
        this.port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread thread = new Thread(this::run, "mail");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return port.getLocalPort();
    }

    /** The received messages with their headers, in order of arrival. */
    BlockingQueue<String> letters() {
        return letters;
    }

    private void run() {
        while (!port.isClosed()) {
            try (Socket client = port.accept()) {
                serve(client);
            } catch (IOException gone) {
                // The node was killed, or the test has ended.
            }
        }
    }

    private void serve(Socket client) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        PrintWriter out = new PrintWriter(client.getOutputStream(), true, StandardCharsets.UTF_8);
        out.print("220 small\r\n");
        out.flush();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            boolean isLetter = line.equals("DATA");
            out.print(isLetter ? "354 go on\r\n" : line.equals("QUIT") ? "221 bye\r\n" : "250 ok\r\n");
            out.flush();
            if (isLetter) {
                letters.add(letter(in));
                out.print("250 taken\r\n");
                out.flush();
            }
        }
    }

    private static String letter(BufferedReader in) throws IOException {
        StringBuilder letter = new StringBuilder();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.equals(".")) {
                break;
            }
            letter.append(line).append('\n');
        }
        return letter.toString();
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
