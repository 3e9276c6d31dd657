package io.windlass.edge.resp;

import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The requests between {@code MULTI} and {@code EXEC}, and the watched keys. Used on the connection's event loop. */
final class Transaction {
    private static final int BYTES_MAX = 4 << 20;
    private static final int WATCHED_MAX = 1_000;
    private static final Set<String> OWN = Set.of("MULTI", "EXEC", "DISCARD", "WATCH", "UNWATCH");

    /** Commands that execute immediately, even in a transaction. */
    private static final Set<String> NEVER_QUEUED = Set.of("QUIT", "RESET", "POST", "HOST:");

    private final List<RespRequest> queued = new ArrayList<>();
    private final Map<String, RespBatch.WatchedKey> watched = new LinkedHashMap<>();
    private boolean isOpen;
    private boolean hasFailed;
    private int bytes;

    /**
     * Whether {@code request} is a transaction command or must be queued in the open transaction.
     */
    boolean takes(RespRequest request) {
        String name = request.name();
        return OWN.contains(name) || (isOpen && !NEVER_QUEUED.contains(name));
    }

    /** The number of bytes of the requests that wait for {@code EXEC}. */
    int bytes() {
        return bytes;
    }

    /**
     * Handles a transaction command or queues a request.
     *
     * @param problem the request's validation error, if any
     * @return whether it is a valid {@code WATCH} or {@code EXEC}, which the caller has to serve
     */
    boolean take(RespRequest request, Optional<String> problem, RespWriter writer) {
        String name = request.name();
        if (name.equals("EXEC")) {
            return mayExecute(writer);
        }
        if (name.equals(RespCommand.WATCH) && problem.isEmpty()) {
            return mayWatch(request, writer);
        }
        if (name.equals("MULTI")) {
            begin(writer);
        } else if (name.equals("DISCARD")) {
            discard(writer);
        } else if (isOpen) {
            boolean isLogin = name.equals("AUTH") || name.equals("HELLO");
            queue(request, isLogin ? Optional.of("ERR Command not allowed inside a transaction") : problem, writer);
        } else if (name.equals(RespCommand.WATCH)) {
            writer.error(problem.orElseThrow());
        } else {
            watched.clear();
            writer.simple("OK");
        }
        return false;
    }

    private boolean mayWatch(RespRequest request, RespWriter writer) {
        if (!isOpen && watched.size() + request.arguments().size() <= WATCHED_MAX) {
            return true;
        }
        writer.error(
                isOpen
                        ? "ERR WATCH inside MULTI is not allowed"
                        : "ERR a client watches at most " + WATCHED_MAX + " keys");
        return false;
    }

    /** Watches a key, unless it is watched already. */
    void watch(RespBatch.WatchedKey key) {
        watched.putIfAbsent(key.key(), key);
    }

    List<RespBatch.WatchedKey> watched() {
        return List.copyOf(watched.values());
    }

    /** Ends the transaction and returns the queued requests. */
    List<RespRequest> close() {
        List<RespRequest> requests = List.copyOf(queued);
        end();
        return requests;
    }

    /** Forgets what was queued and watched. */
    void end() {
        queued.clear();
        bytes = 0;
        isOpen = false;
        hasFailed = false;
        watched.clear();
    }

    private void begin(RespWriter writer) {
        if (isOpen) {
            writer.error("ERR MULTI calls can not be nested");
        } else {
            isOpen = true;
            writer.simple("OK");
        }
    }

    private void discard(RespWriter writer) {
        if (isOpen) {
            end();
            writer.simple("OK");
        } else {
            writer.error("ERR DISCARD without MULTI");
        }
    }

    private void queue(RespRequest request, Optional<String> problem, RespWriter writer) {
        bytes += request.bytes();
        Optional<String> trouble =
                bytes > BYTES_MAX ? Optional.of("ERR a transaction has at most " + BYTES_MAX + " bytes") : problem;
        if (trouble.isPresent()) {
            queued.clear();
            bytes = 0;
            hasFailed = true;
            writer.error(trouble.get());
        } else {
            queued.add(request);
            writer.simple("QUEUED");
        }
    }

    private boolean mayExecute(RespWriter writer) {
        if (!isOpen) {
            writer.error("ERR EXEC without MULTI");
        } else if (hasFailed) {
            writer.error("EXECABORT Transaction discarded because of previous errors.");
            end();
        }
        return isOpen;
    }
}
