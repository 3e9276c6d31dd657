package io.windlass.edge.http.handler;

import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.kernel.ports.MemoryPool;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The memory of a request's body. It stays charged until the response has ended or the client has left, and until all
 * work on the body has ended too. Used on the connection's event loop.
 */
public final class BodyReservation {
    private static final AttributeKey<BodyReservation> NEWEST = AttributeKey.valueOf("windlass-body");

    private final MemoryPool pool;
    private final int bytes;
    private int holders;

    private BodyReservation(MemoryPool pool, int bytes) {
        this.pool = pool;
        this.bytes = bytes;
    }

    /** Takes over {@code bytes} that were acquired for the body of {@code request}, and retains them once. */
    static Runnable of(HttpServerRequest request, MemoryPool pool, int bytes) {
        BodyReservation reservation = new BodyReservation(pool, bytes);
        newest(request).set(reservation);
        return reservation.hold();
    }

    /** Keeps the body of {@code request} charged until the result runs, which may happen more than once. */
    public static Runnable retain(HttpServerRequest request) {
        BodyReservation reservation = newest(request).get();
        return reservation == null || reservation.holders == 0 ? () -> {} : reservation.hold();
    }

    /** A connection serves one request at a time. */
    private static Attribute<BodyReservation> newest(HttpServerRequest request) {
        return HttpGate.channel(request.connection()).attr(NEWEST);
    }

    private Runnable hold() {
        holders++;
        AtomicBoolean isHeld = new AtomicBoolean(true);
        return () -> {
            if (isHeld.getAndSet(false) && --holders == 0) {
                pool.release(bytes);
            }
        };
    }
}
