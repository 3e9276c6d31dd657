package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands and replies of one SMTP connection, on its event loop. A tenant may choose the
 * server, so all that it sends is bounded.
 */
final class SmtpConnection {
    private static final int RECEIVED_BYTES_MAX = 64 * 1024;

    private final NetSocket socket;
    private final StringBuilder unread = new StringBuilder();
    private final List<String> lines = new ArrayList<>();
    private Promise<Reply> awaited;
    private String trouble;
    private int received;

    /** A reply; its lines lack the code. */
    record Reply(int code, List<String> lines) {
        boolean isPositive() {
            return code < 400;
        }

        boolean isPermanent() {
            return code >= 500;
        }

        String words() {
            return code + " " + String.join(" ", lines);
        }
    }

    SmtpConnection(NetSocket socket) {
        this.socket = socket;
        socket.handler(this::take)
                .exceptionHandler(failure -> end(String.valueOf(failure.getMessage())))
                .closeHandler(closed -> end("the relay has closed the connection"));
    }

    private void take(Buffer bytes) {
        received += bytes.length();
        if (received > RECEIVED_BYTES_MAX) {
            end("the replies of the relay are too long");
            return;
        }
        unread.append(bytes.toString(StandardCharsets.ISO_8859_1));
        parse();
    }

    private void parse() {
        while (awaited != null && unread.indexOf("\n") >= 0) {
            int end = unread.indexOf("\n");
            String line = unread.substring(0, end).stripTrailing();
            unread.delete(0, end + 1);
            if (!line.matches("(?s)[2-5]\\d\\d(?:[ -].*)?")) {
                end("the server does not speak SMTP");
                return;
            }
            lines.add(line.substring(Math.min(4, line.length())));
            if (!line.startsWith("-", 3)) {
                Reply reply = new Reply(Integer.parseInt(line.substring(0, 3)), List.copyOf(lines));
                Promise<Reply> answered = awaited;
                lines.clear();
                awaited = null;
                answered.complete(reply);
            }
        }
    }

    /** Closes the connection, and fails the awaited reply with {@code why}. */
    void end(String why) {
        if (trouble == null) {
            trouble = why;
            socket.close();
        }
        if (awaited != null) {
            awaited.tryFail(trouble);
        }
    }

    /** The next reply. */
    Future<Reply> reply() {
        if (trouble != null) {
            return Future.failedFuture(trouble);
        }
        Promise<Reply> next = Promise.promise();
        awaited = next;
        parse();
        return next.future();
    }

    Future<Reply> ask(String command) {
        socket.write(command + "\r\n");
        return reply();
    }

    /** Begins TLS. {@code serverName} is null for a server that is known by its address. */
    Future<Void> secure(ClientSSLOptions options, String serverName) {
        // Text from before the handshake must not pass for a reply after it (RFC 3207, 4.2).
        if (!unread.isEmpty()) {
            return Future.failedFuture("the relay has sent text ahead of the TLS handshake");
        }
        return socket.upgradeToSsl(options, serverName);
    }

    boolean isSecure() {
        return socket.isSsl();
    }
}
