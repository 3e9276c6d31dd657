package io.windlass.edge.http.handler;

import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.Caller;
import io.windlass.edge.overload.AdaptiveLimit;
import io.windlass.kernel.ports.MemoryPool;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The memory of a request's body. It stays charged until the response has ended or the client has left, and until all
 * work on the body has ended too. Used on the connection's event loop.
 */
public final class BodyReservation {
    private static final AttributeKey<BodyReservation> NEWEST = AttributeKey.valueOf("windlass-body");
    private static final AttributeKey<AdaptiveLimit> LIMIT = AttributeKey.valueOf("windlass-body-limit");

    /** Such a body, as of a provider's webhook, may overdraw by an eighth the memory that large ones have filled. */
    private static final int SMALL_BYTES = 64 << 10;

    private final MemoryPool pool;
    private final AdaptiveLimit limit;
    private final int tenant;
    private final int bytes;
    private int holders;

    /** Has reserved nothing yet. */
    BodyReservation(HttpServerRequest request, MemoryPool pool, int bytes) {
        this.pool = pool;
        this.limit = HttpGate.channel(request.connection()).attr(LIMIT).get();
        this.tenant =
                HttpGate.callerOf(request.connection()).map(Caller::tenant).orElse(0);
        this.bytes = bytes;
    }

    /** Puts the bodies of a new connection under the limit of its event loop. */
    public static void limit(HttpConnection connection, AdaptiveLimit limit) {
        HttpGate.channel(connection).attr(LIMIT).set(limit);
    }

    /** Reserves the body of {@code request}, and retains it once; empty if it is refused. */
    Optional<Runnable> tryHold(HttpServerRequest request) {
        if (bytes <= SMALL_BYTES && pool.free() + pool.limit() / 8 >= bytes) {
            pool.acquire(bytes);
        } else if (!limit.admits(tenant) || !pool.tryAcquire(bytes)) {
            return Optional.empty();
        }
        limit.add(tenant, bytes);
        newest(request).set(this);
        return Optional.of(hold());
    }

    /** Whether the tenant's clients time out, and it has as much in progress as it may. */
    boolean isLimited() {
        return !limit.admits(tenant);
    }

    /** The cause of a refusal, and its remedy. */
    String shortage() {
        return isLimited()
                ? "clients of this tenant leave before their answer: send fewer at once, or wait longer"
                : pool.shortage();
    }

    /** The client has sent the whole body, and has left before its answer. */
    void abandoned() {
        if (holders > 0 && bytes > SMALL_BYTES) {
            limit.abandoned(tenant);
        }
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
                limit.add(tenant, -bytes);
            }
        };
    }
}
