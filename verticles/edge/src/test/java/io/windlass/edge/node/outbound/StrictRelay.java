package io.windlass.edge.node.outbound;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * A relay on the loopback address after RFC 5321, 3207 and 4954, for one client at a time. The
 * local part of a recipient may ask for a reply: {@code 550@example.org}.
 */
final class StrictRelay implements AutoCloseable {
    /** The example of RFC 2195, whose secret is {@code tanstaaftanstaaf}. */
    private static final String CHALLENGE = "<1896.697170952@postoffice.reston.mci.net>";

    /** The accepted mails: the transport, the commands of the envelope, and the text. */
    final List<String> letters = new CopyOnWriteArrayList<>();

    final AtomicInteger connections = new AtomicInteger();
    volatile String greeting = "220 relay";
    volatile String goAhead = "220 go ahead";
    volatile boolean isImplicit;

    /** Null for a relay without TLS. */
    volatile SSLContext tls;

    /** Offered after STARTTLS, and then required; empty for an open relay. */
    volatile String mechanism = "";

    private final ServerSocket port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final StringBuilder letter = new StringBuilder();
    private Socket socket;
    private BufferedReader in;
    private boolean isGreeted;
    private boolean isKnown;

    StrictRelay() throws IOException {
        Thread thread = new Thread(this::run, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return port.getLocalPort();
    }

    private void run() {
        while (!port.isClosed()) {
            try (Socket client = port.accept()) {
                connections.incrementAndGet();
                use(client);
                if (isImplicit) {
                    secure();
                }
                say(greeting);
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    serve(line);
                }
            } catch (IOException gone) {
                // The client has given up, or the test has ended.
            }
        }
    }

    private void use(Socket next) throws IOException {
        socket = next;
        in = new BufferedReader(new InputStreamReader(next.getInputStream(), StandardCharsets.US_ASCII));
        isGreeted = false;
        isKnown = false;
        letter.setLength(0);
    }

    private void secure() throws IOException {
        use(tls.getSocketFactory().createSocket(socket, null, true));
    }

    private void say(String reply) throws IOException {
        socket.getOutputStream().write((reply + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private void serve(String line) throws IOException {
        boolean isSecure = socket instanceof SSLSocket;
        if (line.startsWith("EHLO ")) {
            isGreeted = true;
            boolean offersTls = tls != null && !isSecure;
            String login = mechanism.isEmpty() ? "8BITMIME" : "AUTH " + mechanism;
            say("250-relay\r\n250 " + (offersTls ? "STARTTLS" : login));
        } else if (!isGreeted) {
            say("503 greet first");
        } else if (line.equals("STARTTLS")) {
            say(goAhead);
            if (goAhead.startsWith("220")) {
                secure();
            }
        } else if (line.startsWith("AUTH " + mechanism)) {
            isKnown = logIn(line);
            say(isKnown ? "235 welcome" : "535 wrong password");
        } else if (!mechanism.isEmpty() && !isKnown) {
            say("530 log in first");
        } else if (line.matches("RCPT TO:<[45]\\d\\d@.*")) {
            say(line.substring(9, 12) + " as asked");
        } else if (line.matches(letter.isEmpty() ? "MAIL FROM:<\\S+>" : "RCPT TO:<\\S+>")) {
            letter.append(line).append('\n');
            say("250 ok");
        } else if (line.equals("DATA") && letter.indexOf("RCPT") > 0) {
            say("354 go on");
            for (String text = in.readLine(); !".".equals(text); text = in.readLine()) {
                letter.append(text.replaceFirst("^\\.", "")).append('\n');
            }
            letters.add((isSecure ? "secure\n" : "plain\n") + letter);
            say("250 queued");
        } else {
            say("503 bad sequence");
        }
    }

    private boolean logIn(String line) throws IOException {
        return switch (mechanism) {
            case "PLAIN" -> decoded(line.substring(11)).equals("\0tim\0pässword");
            case "LOGIN" -> (ask("Username:") + ask("Password:")).equals("timpässword");
            default -> ask(CHALLENGE).equals("tim b913a602c7eda7a495b4e6e7334d3890");
        };
    }

    private String ask(String challenge) throws IOException {
        say("334 " + Base64.getEncoder().encodeToString(challenge.getBytes(StandardCharsets.UTF_8)));
        return decoded(in.readLine());
    }

    private static String decoded(String text) {
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        port.close();
    }
}
