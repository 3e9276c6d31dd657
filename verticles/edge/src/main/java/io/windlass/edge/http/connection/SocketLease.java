package io.windlass.edge.http.connection;

import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.Credentials;
import io.windlass.edge.access.RefusedCredentials;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Ends a WebSocket with its credentials, takes new ones in place, and answers a ping. Used on its event loop.
 *
 * <pre>
 *   {"op":"renew","access_token":"..."}
 *   {"op":"renewed","expires_at":"..."}
 *   {"op":"ping"}
 *   {"op":"pong"}
 * </pre>
 *
 * @param caller empty if the socket needs no key
 */
record SocketLease(TextSocket socket, Optional<Caller> caller, Callers callers) {
    private static final String RENEW = "renew";
    private static final String PING = "ping";

    /** Whether the socket is open although its credentials have ended. */
    boolean hasEnded() {
        if (caller.isEmpty() || socket.isClosed()) {
            return false;
        }
        callers.renewals().apply(caller.get());
        return !caller.get().isValid();
    }

    void end() {
        if (caller.orElseThrow().isInForce()) {
            socket.close(TextSocket.CloseCode.RESTART, Gate.IN_DOUBT.kind().code());
        } else {
            socket.close(TextSocket.CloseCode.POLICY, ProblemKind.UNAUTHENTICATED.code());
        }
    }

    /** Whether {@code message} is dealt with here: it is a renewal or a ping, or it comes too late. */
    boolean takes(byte[] message) {
        if (hasEnded()) {
            end();
            return true;
        }
        String text = new String(message, StandardCharsets.ISO_8859_1);
        if (!(text.contains(RENEW) || text.contains(PING))
                || !(JsonReader.read(message) instanceof Read.Good<Map<String, Object>> good)) {
            return false;
        }
        Object op = good.value().get("op");
        if (PING.equals(op)) {
            answer("pong", good.value(), out -> {});
        } else if (RENEW.equals(op) && caller.isPresent()) {
            renew(caller.get(), good.value());
        } else {
            return false;
        }
        return true;
    }

    private void answer(String op, Map<String, Object> request, Document rest) {
        if (!socket.isFlooded()) {
            socket.send(JsonWriter.write(out -> {
                        out.text("op", op);
                        if (request.get("id") instanceof String id) {
                            out.text("id", id);
                        }
                        rest.write(out);
                    })
                    .getBytes());
            socket.flush();
        }
    }

    private void renew(Caller current, Map<String, Object> members) {
        String text = members.get(Credentials.TOKEN) instanceof String token ? token : "";
        Optional<Caller> next = callers.ofToken(text).or(() -> callers.ofKey(text));
        boolean isRenewed = next.isPresent() && current.renew(next.get());
        if (next.isEmpty()) {
            callers.refused().add(RefusedCredentials.Port.HTTP, socket.address());
        }
        answer(isRenewed ? "renewed" : "error", members, out -> {
            if (!isRenewed) {
                out.text("code", (next.isEmpty() ? ProblemKind.UNAUTHENTICATED : ProblemKind.FORBIDDEN).code());
                out.text("detail", "access_token must be valid and have the rights" + " that opened the socket");
            } else if (current.expiresAtMillis() != Principal.NEVER) {
                out.text(
                        "expires_at",
                        Instant.ofEpochMilli(current.expiresAtMillis()).toString());
            }
        });
    }
}
