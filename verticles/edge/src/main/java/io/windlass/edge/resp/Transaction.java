package io.windlass.edge.resp;

import io.windlass.kernel.protocol.RespCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The requests between {@code MULTI} and {@code EXEC}, which are served in their order on {@code
 * EXEC}, and the keys that are watched until then. Commands of other clients may be served between
 * them. Used on the connection's event loop.
 */
final class Transaction {
    private static final int BYTES_MAX = 4 << 20;
    private static final Set<String> OWN = Set.of("MULTI", "EXEC", "DISCARD", "WATCH", "UNWATCH");

    /** Commands that execute immediately, even in a transaction. */
    private static final Set<String> NEVER_QUEUED = Set.of("QUIT", "RESET", "POST", "HOST:");

    private final List<RespRequest> queued = new ArrayList<>();
    private Optional<WatchedKeys<?>> watched = Optional.empty();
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
     * @return after {@code EXEC}, the queued requests, whose replies fill the array started here
     */
    List<RespRequest> take(RespRequest request, Optional<String> problem, RespWriter writer) {
        String name = request.name();
        if (name.equals("EXEC")) {
            return execute(writer);
        }
        if (name.equals("MULTI")) {
            begin(writer);
        } else if (name.equals(RespCommand.WATCH) && problem.isEmpty()) {
            writer.error("ERR WATCH inside MULTI is not allowed");
        } else if (name.equals("DISCARD")) {
            discard(writer);
        } else if (isOpen) {
            queue(request, problem, writer);
        } else if (problem.isPresent() && name.equals(RespCommand.WATCH)) {
            writer.error(problem.get());
        } else {
            watched = Optional.empty();
            writer.simple("OK");
        }
        return List.of();
    }

    /** Whether a {@code MULTI} is open. */
    boolean isOpen() {
        return isOpen;
    }

    /** Sets the watched keys. */
    void watch(WatchedKeys<?> keys) {
        watched = Optional.of(keys);
    }

    /** The keys that the client watches, if there are any. */
    Optional<WatchedKeys<?>> watched() {
        return watched;
    }

    /** Whether {@code EXEC} would serve the requests that wait. */
    boolean isReady() {
        return isOpen && !hasFailed;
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
        watched = Optional.empty();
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

    private List<RespRequest> execute(RespWriter writer) {
        if (!isOpen) {
            writer.error("ERR EXEC without MULTI");
            return List.of();
        }
        if (hasFailed) {
            writer.error("EXECABORT Transaction discarded because of previous errors.");
            end();
            return List.of();
        }
        writer.array(queued.size());
        return close();
    }
}
