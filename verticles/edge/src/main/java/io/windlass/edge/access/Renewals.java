package io.windlass.edge.access;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Hands new tokens to the streams that were opened with older ones. A stream of server-sent events
 * cannot send a message, so its client names both tokens in a request of its own. Any thread.
 */
public final class Renewals {
    /** Every stream looks for its renewal several times within this. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final int COUNT_MAX = 100_000;

    private final Map<String, Renewal> byOldToken = new LinkedHashMap<>();
    private volatile boolean isEmpty = true;

    private record Renewal(Caller next, long sinceNanos, CompletableFuture<Boolean> isTaken) {}

    Renewals() {}

    /**
     * Offers {@code next} to the streams of {@code previous}; empty unless both have the same
     * rights. The future tells, on any thread, whether this node has such a stream.
     */
    public synchronized Optional<CompletableFuture<Boolean>> offer(Caller previous, Caller next) {
        if (!previous.isAlike(next)) {
            return Optional.empty();
        }
        Renewal renewal = new Renewal(next, System.nanoTime(), new CompletableFuture<>());
        forgetOld();
        byOldToken.remove(previous.token());
        byOldToken.put(previous.token(), renewal);
        isEmpty = false;
        return Optional.of(renewal.isTaken.completeOnTimeout(false, KEPT_NANOS, TimeUnit.NANOSECONDS));
    }

    /** Renews {@code caller} if its token has been replaced. */
    public void apply(Caller caller) {
        if (!isEmpty) {
            find(caller.token()).ifPresent(found -> found.isTaken.complete(caller.renew(found.next)));
        }
    }

    private synchronized Optional<Renewal> find(String token) {
        forgetOld();
        return Optional.ofNullable(byOldToken.get(token));
    }

    private void forgetOld() {
        long now = System.nanoTime();
        Iterator<Renewal> oldest = byOldToken.values().iterator();
        while (oldest.hasNext() && (now - oldest.next().sinceNanos > KEPT_NANOS || byOldToken.size() > COUNT_MAX)) {
            oldest.remove();
        }
        isEmpty = byOldToken.isEmpty();
    }
}
