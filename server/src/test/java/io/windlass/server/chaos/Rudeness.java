package io.windlass.server.chaos;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The kinds of client misbehaviour, performed one at a time. */
final class Rudeness {
    private static final int PATIENCE_MILLIS = 500;
    private static final int CROWD = 200;
    private static final int NOISE_BYTES = 5_000;
    private static final int MEMBERS = 9_000;
    private static final int UNREAD = 2_000;

    private static final List<String> BROKEN_BODIES = List.of(
            "",
            "{",
            "[]",
            "null",
            "{\"from_account\":1,\"to_account\":{},\"amount\":-1}",
            "{\"from_account\":\"a\",\"to_account\":\"a\",\"amount\":\"1e999\"}",
            "[".repeat(30_000));

    private static final List<String> ODD_READS = List.of(
            "/v1/accounts/bank/balance?at_position=1:99999999999",
            "/v1/audit/digest?partition=-1",
            "/v1/leaderboards/rude?limit=9223372036854775807",
            "/v1/leaderboards/rude/users/u1/around?n=-1",
            "/v1/transfers/%00%ff?from_account=%2e%2e",
            "/" + "x/".repeat(3_000));

    private static final List<String> ODD_COMMANDS = List.of(
            "ZRANGE rude 0 -9 LIMIT -1 1",
            "ZRANGE rude 9223372036854775807 -1",
            "ZREVRANGE rude -9223372036854775808 9223372036854775807",
            "ZADD rude 1",
            "ZINCRBY rude 9223372036854775807 u1",
            "EVAL x 0");

    private final Doors doors;
    private final Random random;

    /** Draws each act from {@code random}. */
    Rudeness(Doors doors, Random random) {
        this.doors = doors;
        this.random = random;
    }

    @FunctionalInterface
    private interface Act {
        void run() throws IOException;
    }

    /** Performs one random act. */
    void next() throws IOException {
        List<Act> acts = new ArrayList<>(List.of(
                () -> sendNoise(doors.http()),
                () -> sendNoise(doors.binary()),
                this::comeWithACrowd,
                this::hangUpInTheMiddle,
                this::readNothing,
                () -> post("/v1/wallet/balance-transfer", one(BROKEN_BODIES)),
                () -> post("/v1/leaderboards/rude/scores/batch", manyScores()),
                () -> ask("GET " + one(ODD_READS), "")));
        if (doors.resp() > 0) {
            acts.add(() -> sendNoise(doors.resp()));
            acts.add(this::addTwoLargeSets);
            acts.add(() -> talk(doors.resp(), one(ODD_COMMANDS) + "\r\n"));
        }
        one(acts).run();
    }

    private void sendNoise(int port) throws IOException {
        byte[] noise = new byte[1 + random.nextInt(NOISE_BYTES)];
        random.nextBytes(noise);
        talk(port, new String(noise, StandardCharsets.ISO_8859_1));
    }

    private void comeWithACrowd() throws IOException {
        List<Socket> crowd = new ArrayList<>();
        try {
            for (int i = 0; i < CROWD; i++) {
                crowd.add(connect(doors.http()));
            }
        } finally {
            for (Socket visitor : crowd) {
                visitor.close();
            }
        }
    }

    /** Resets the connection halfway through a body. */
    private void hangUpInTheMiddle() throws IOException {
        try (Socket socket = connect(doors.http())) {
            socket.setSoLinger(true, 0);
            write(socket, head("POST /v1/transfers/batch", 1_000) + "{\"transfers\":[{");
        }
    }

    /** Requests more than the socket buffers hold, and disconnects without reading. */
    private void readNothing() throws IOException {
        try (Socket socket = connect(doors.http())) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            write(socket, head("GET /openapi.json", 0).repeat(UNREAD / 100));
        }
        if (doors.resp() > 0) {
            try (Socket socket = connect(doors.resp())) {
                write(socket, "ZRANGE rude 0 99 WITHSCORES\r\n".repeat(UNREAD));
            }
        }
    }

    /** Adds two sets that each fit into a frame, but not both into the same one. */
    private void addTwoLargeSets() throws IOException {
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < MEMBERS; i++) {
            words.append(' ').append(i).append(' ').append("x".repeat(58)).append(i);
        }
        talk(doors.resp(), ("ZADD large" + words + "\r\n").repeat(2));
    }

    private String manyScores() {
        StringBuilder scores = new StringBuilder("{\"scores\":[");
        for (int i = 0; i < MEMBERS / 3; i++) {
            scores.append(i == 0 ? "" : ",");
            scores.append("{\"user\":\"u")
                    .append(i)
                    .append("\",\"score\":")
                    .append(i)
                    .append('}');
        }
        return scores.append("]}").toString();
    }

    private void post(String path, String body) throws IOException {
        ask("POST /v1/leaderboards", "{\"id\":\"rude\",\"operator\":\"set\"}");
        ask("POST " + path, body);
    }

    private void ask(String request, String body) throws IOException {
        talk(doors.http(), head(request, body.length()) + body);
    }

    private static String head(String request, int bytes) {
        return request
                + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Content-Length: "
                + bytes
                + "\r\n\r\n";
    }

    /** Sends {@code text} and reads whatever arrives within a short time. */
    private void talk(int port, String text) throws IOException {
        try (Socket socket = connect(port)) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            write(socket, text);
            socket.getInputStream().read(new byte[1 << 16]);
        } catch (SocketTimeoutException silence) {
            // Half a command gets no answer.
        }
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket();
        InetAddress here = InetAddress.getLoopbackAddress();
        socket.connect(new InetSocketAddress(here, port), PATIENCE_MILLIS);
        return socket;
    }

    private static void write(Socket socket, String text) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write(text.getBytes(StandardCharsets.ISO_8859_1));
        out.flush();
    }

    private <T> T one(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
