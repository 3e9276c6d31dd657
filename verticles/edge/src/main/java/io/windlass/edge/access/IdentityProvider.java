package io.windlass.edge.access;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.windlass.base.wire.Urls;
import io.windlass.kernel.endpoint.Principal;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies the JWTs of an identity provider (RFC 7519) with its public keys. Any thread. */
public final class IdentityProvider {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityProvider.class);
    private static final long REFRESH_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** The least pause between two loads that a refused token causes; it may have a new key. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * A signature takes up to a millisecond of an event loop, so verified tokens are remembered.
     */
    private static final int VERIFIED_MAX = 20_000;

    private final Vertx vertx;
    private final JwtSettings settings;
    private final Supplier<Future<Buffer>> source;
    private final AtomicLong loadedAtNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong latestClaimedMillis = new AtomicLong();
    private volatile Optional<Keys> keys = Optional.empty();

    private record Keys(String text, JwtVerifier verifier, Map<KeyHash, VerifiedJwt> verified) {}

    /**
     * A JWT whose signature, issuer and audience are right. It may have expired.
     *
     * @param claimedMillis its {@code iat}
     * @param issuedAtMillis the same, or the time at which this node first saw it if that is earlier
     */
    record VerifiedJwt(Principal user, long claimedMillis, long issuedAtMillis) {}

    /** Creates a provider that knows no key until {@link #start}; {@code source} reads its keys. */
    public IdentityProvider(Vertx vertx, JwtSettings settings, Supplier<Future<Buffer>> source) {
        this.vertx = vertx;
        this.settings = settings;
        this.source = source;
    }

    /** Loads the keys, now and periodically. */
    public Future<?> start() {
        vertx.setPeriodic(REFRESH_MILLIS, timer -> load());
        return load();
    }

    /** Loads the keys; after a failure the known ones stay. */
    public Future<?> load() {
        loadedAtNanos.set(System.nanoTime());
        return source.get()
                .compose(bytes -> vertx.executeBlocking(() -> take(bytes.toString()), false))
                .onFailure(trouble -> LOG.warn(
                        "cannot load jwt.keys from {}: {}", Urls.masked(settings.keys()), trouble.getMessage()));
    }

    private boolean take(String saved) throws IOException {
        String text = saved.replace("\uFEFF", "").strip();
        if (keys.filter(known -> known.text.equals(text)).isPresent()) {
            return false;
        }
        keys = Optional.of(new Keys(text, JwtVerifier.of(vertx, settings, text), new ConcurrentHashMap<>()));
        return true;
    }

    /** The tenant of its users. */
    public int tenant() {
        return settings.tenant();
    }

    /** The latest {@code iat} among the remembered JWTs of a user, if it lies in the future. */
    public Optional<Long> issuedAheadMillis(String user) {
        long now = System.currentTimeMillis();
        return keys.filter(any -> latestClaimedMillis.get() > now).stream()
                .flatMap(known -> known.verified.values().stream())
                .filter(jwt ->
                        jwt.claimedMillis > now && jwt.user.user().orElseThrow().equals(user))
                .map(VerifiedJwt::claimedMillis)
                .max(Long::compare);
    }

    /** Verifies a JWT. {@code nowMillis} gives the date of a token that its user gets now. */
    Optional<VerifiedJwt> verify(String token, ToLongFunction<Principal> nowMillis) {
        Optional<VerifiedJwt> user = keys.flatMap(known -> verify(known, token, nowMillis));
        long loadedAt = loadedAtNanos.get();
        long now = System.nanoTime();
        if (user.isEmpty() && now - loadedAt > RETRY_NANOS && loadedAtNanos.compareAndSet(loadedAt, now)) {
            load();
        }
        return user;
    }

    /** Says why {@code token} is not valid; empty if it is no JWT. */
    Optional<String> refusal(String token) {
        return keys.map(known -> known.verifier.refusal(token))
                .orElse(Optional.of("the node has not loaded jwt.keys: see its log"));
    }

    private Optional<VerifiedJwt> verify(Keys known, String token, ToLongFunction<Principal> nowMillis) {
        if (known.verified.size() > VERIFIED_MAX) {
            known.verified.clear();
        }
        return Optional.ofNullable(known.verified.computeIfAbsent(
                KeyHash.of(token),
                any -> known.verifier
                        .user(token)
                        .map(user -> dated(token, user, nowMillis.applyAsLong(user)))
                        .orElse(null)));
    }

    private VerifiedJwt dated(String token, Principal user, long nowMillis) {
        long claimed = JwtVerifier.issuedAtMillis(token);
        latestClaimedMillis.accumulateAndGet(claimed, Math::max);
        return new VerifiedJwt(user, claimed, Math.min(claimed, nowMillis));
    }
}
