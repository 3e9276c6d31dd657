package io.windlass.edge.access;

import io.windlass.kernel.endpoint.Endpoint;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Authenticates callers by API key or page token. Shared by all servers of a node. Any thread. */
public final class Callers {
    private static final String SCHEME = "Bearer ";

    /** A dummy hash, so that checking an unknown key id takes as long as checking a known one. */
    private static final KeyHash DUMMY_HASH = KeyHash.of("nobody");

    private final Map<String, Entry> keys = new HashMap<>();
    private final Caller stranger;

    private record Entry(KeyHash hash, Caller caller) {}

    /**
     * Accepts {@code keys}. If there are none, every caller is the default tenant with all scopes.
     *
     * @param quotas creates one quota per key, and one shared by anonymous callers
     */
    public Callers(List<ApiKey> keys, Supplier<Quota> quotas) {
        Set<Endpoint.Scope> scopes =
                keys.isEmpty()
                        ? EnumSet.allOf(Endpoint.Scope.class)
                        : EnumSet.noneOf(Endpoint.Scope.class);
        this.stranger = new Caller(0, scopes, quotas.get());
        for (ApiKey key : keys) {
            Caller caller = new Caller(key.tenant(), granted(key), quotas.get());
            this.keys.put(key.id(), new Entry(key.hash(), caller));
        }
    }

    /** The scope {@code write} includes {@code score}. */
    private static Set<Endpoint.Scope> granted(ApiKey key) {
        Set<Endpoint.Scope> granted = EnumSet.copyOf(key.scopes());
        if (granted.contains(Endpoint.Scope.WRITE)) {
            granted.add(Endpoint.Scope.SCORE);
        }
        return Set.copyOf(granted);
    }

    /** The anonymous caller: it has all scopes if the node has no keys, and none otherwise. */
    public Caller stranger() {
        return stranger;
    }

    /**
     * Authenticates an {@code Authorization} header; empty if a required key is missing or invalid.
     */
    public Optional<Caller> find(Optional<String> authorization) {
        if (keys.isEmpty()) {
            return Optional.of(stranger);
        }
        return authorization.flatMap(Callers::bearer).flatMap(KeySecret::read).flatMap(this::of);
    }

    /** Authenticates a request by its page token, or else by its key; empty if that fails. */
    public Optional<Caller> find(Credentials credentials) {
        Optional<String> token = credentials.token();
        return token.isPresent()
                ? ofToken(token.get(), System.currentTimeMillis())
                : find(credentials.authorization());
    }

    /**
     * Issues a token for a web page.
     *
     * @param authorization the {@code Authorization} header with the issuing key
     * @param scopes the scopes to grant
     * @param reach the paths for which the token is valid
     * @param expiresAt in seconds since 1970
     * @return empty if the key is invalid or lacks one of {@code scopes}
     */
    public Optional<String> token(
            Optional<String> authorization,
            Set<Endpoint.Scope> scopes,
            AllowedPaths reach,
            long expiresAt) {
        return authorization
                .flatMap(Callers::bearer)
                .flatMap(KeySecret::read)
                .filter(key -> of(key).filter(one -> one.scopes().containsAll(scopes)).isPresent())
                .map(key -> new PageToken(key.id(), expiresAt, scopes, reach).text(key.hash()));
    }

    /** Authenticates a page token; empty if it has expired or no known key signed it. */
    Optional<Caller> ofToken(String text, long nowMillis) {
        Optional<Entry> entry = PageToken.keyId(text).map(keys::get);
        return entry.flatMap(key -> PageToken.read(text, key.hash))
                .filter(token -> nowMillis < TimeUnit.SECONDS.toMillis(token.expiresAt()))
                .map(token -> of(entry.orElseThrow().caller, token));
    }

    /** The holder of a key can sign any claims, so a token keeps only the scopes of its key. */
    private static Caller of(Caller owner, PageToken token) {
        Set<Endpoint.Scope> scopes =
                token.scopes().stream()
                        .filter(owner.scopes()::contains)
                        .collect(Collectors.toUnmodifiableSet());
        return new Caller(owner.tenant(), scopes, owner.quota(), token.reach());
    }

    /** Authenticates a key given without the {@code Bearer} prefix; empty if it is invalid. */
    public Optional<Caller> ofKey(String key) {
        return keys.isEmpty() ? Optional.of(stranger) : KeySecret.read(key).flatMap(this::of);
    }

    private Optional<Caller> of(KeySecret key) {
        Entry entry = keys.get(key.id());
        boolean matches = key.hash().equals(entry == null ? DUMMY_HASH : entry.hash);
        return matches && entry != null ? Optional.of(entry.caller) : Optional.empty();
    }

    /** RFC 6750, section 2.1; the scheme is case-insensitive (RFC 9110, section 11.1). */
    private static Optional<String> bearer(String authorization) {
        return authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                ? Optional.of(authorization.substring(SCHEME.length()).strip())
                : Optional.empty();
    }
}
