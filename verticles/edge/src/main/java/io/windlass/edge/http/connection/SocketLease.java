package io.windlass.edge.http.connection;

import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.Credentials;
import io.windlass.edge.access.RefusedCredentials;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Ends a WebSocket with its credentials, and takes new ones in place. Used on its event loop.
 *
 * <pre>
 *   {"op":"renew","access_token":"..."}
 *   {"op":"renewed","expires_at":"..."}
 * </pre>
 *
 * @param caller empty if the socket needs no key
 */
record SocketLease(TextSocket socket, Optional<Caller> caller, Callers callers) {
    private static final String RENEW = "renew";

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

    /** Whether {@code message} is dealt with here: it is a renewal, or it comes too late. */
    boolean takes(byte[] message) {
        if (hasEnded()) {
            end();
            return true;
        }
        if (caller.isPresent()
                && new String(message, StandardCharsets.ISO_8859_1).contains(RENEW)
                && JsonReader.read(message) instanceof Read.Good<Map<String, Object>> good
                && RENEW.equals(good.value().get("op"))) {
            renew(caller.get(), good.value());
            return true;
        }
        return false;
    }

    private void renew(Caller current, Map<String, Object> members) {
        String text = members.get(Credentials.TOKEN) instanceof String token ? token : "";
        Optional<Caller> next = callers.ofToken(text).or(() -> callers.ofKey(text));
        boolean isRenewed = next.isPresent() && current.renew(next.get());
        if (next.isEmpty()) {
            callers.refused().add(RefusedCredentials.Port.HTTP, socket.address());
        }
        if (socket.isFull()) {
            return;
        }
        socket.send(JsonWriter.write(out -> {
                    out.text("op", isRenewed ? "renewed" : "error");
                    if (members.get("id") instanceof String id) {
                        out.text("id", id);
                    }
                    if (!isRenewed) {
                        out.text("code", (next.isEmpty() ? ProblemKind.UNAUTHENTICATED : ProblemKind.FORBIDDEN).code());
                        out.text(
                                "detail", "access_token must be valid and have the rights" + " that opened the socket");
                    } else if (current.expiresAtMillis() != Principal.NEVER) {
                        out.text(
                                "expires_at",
                                Instant.ofEpochMilli(current.expiresAtMillis()).toString());
                    }
                })
                .getBytes());
        socket.flush();
    }
}
