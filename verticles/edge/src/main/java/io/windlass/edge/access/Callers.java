package io.windlass.edge.access;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.KeyRing;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.SharedTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Authenticates callers by API key, page token or JWT. Shared by all servers of a node. Any thread.
 */
public final class Callers {
    /** The longest life of a page token. */
    public static final int TOKEN_SECONDS_MAX = 3_600;

    /** A dummy hash, so that checking an unknown key id takes as long as checking a known one. */
    private static final KeyHash DUMMY_HASH = KeyHash.of("nobody");

    private static final Principal NOBODY =
            new Principal(Principal.Kind.ANONYMOUS, 0, "", List.of(), Optional.empty(), Principal.NEVER);
    private static final Principal EVERYBODY = Principal.unrestricted(Principal.Kind.ANONYMOUS, 0);

    private final KeyTable keys;
    private final KeyLog log;
    private final Optional<IdentityProvider> provider;
    private final boolean isLegacy;
    private final Quota ofStrangers;
    private final EndUsers users;
    private final RefusedCredentials refused = new RefusedCredentials();
    private final Renewals renewals = new Renewals();

    /** Accepts {@code keys} alone, and signs tokens with them. */
    public Callers(List<ApiKey> keys, Supplier<Quota> quotas) {
        this(keys, quotas, KeyLog.NONE, Optional.empty(), true);
    }

    /**
     * Accepts {@code keys} and those of {@code log}. If {@code keys} is empty, a caller without a
     * key is tenant 0 with all scopes.
     *
     * @param quotas creates one quota per key, one for anonymous callers and one per end user
     * @param isLegacy whether the rules of the first two releases hold: every {@code operate} key
     *     runs the cluster, and the tokens that a key alone has signed are accepted
     */
    public Callers(
            List<ApiKey> keys,
            Supplier<Quota> quotas,
            KeyLog log,
            Optional<IdentityProvider> provider,
            boolean isLegacy) {
        this.ofStrangers = quotas.get();
        this.users = new EndUsers(log, quotas);
        this.keys = new KeyTable(keys, log, quotas);
        this.log = log;
        this.provider = provider;
        this.isLegacy = isLegacy;
    }

    /** Replaces the keys of the settings; connections of those that changed end. */
    public void configure(List<ApiKey> configured) {
        keys.configure(configured);
    }

    /** Whether a request needs no key. */
    public boolean isOpen() {
        return keys.isOpen();
    }

    /** Whether the keys on the log are known and current. Otherwise unknown credentials may be valid. */
    public boolean isReady() {
        return log.ring().isPresent() && !log.isStale();
    }

    public KeyLog log() {
        return log;
    }

    /** The count and the log of refused credentials. */
    public RefusedCredentials refused() {
        return refused;
    }

    /** The tokens that have just replaced others. */
    public Renewals renewals() {
        return renewals;
    }

    /** The anonymous caller: it has all scopes if the node has no keys, and none otherwise. */
    public Caller stranger() {
        boolean isOpen = isOpen();
        return new Caller(
                isOpen ? EVERYBODY : NOBODY,
                ofStrangers,
                AllowedPaths.ANYWHERE,
                log,
                new Caller.Lease("", Principal.NEVER, () -> isOpen == isOpen(), KeyLog.NONE));
    }

    /**
     * Authenticates a request; empty if its credentials are invalid, or needed and missing. The caller may be
     * {@link Caller#isInDoubt in doubt}.
     */
    public Optional<Caller> find(Credentials credentials) {
        if (credentials.token().isPresent()) {
            return ofToken(credentials.token().get());
        }
        String secret = credentials.secret().orElse("");
        return credentials.hasToken() ? ofToken(secret).or(this::ifOpen) : lastKnown(secret);
    }

    /** Says why {@link #find} has refused {@code credentials}. */
    public String refusal(Credentials credentials) {
        if (!credentials.hasToken()) {
            return "missing or unknown API key, or it has expired: send the header Authorization:" + " Bearer KEY";
        }
        String token = credentials.token().or(credentials::secret).orElse("");
        return provider.filter(any -> PageToken.keyId(token).isEmpty())
                .flatMap(one -> one.verify(token, this::nowMillis)
                        .filter(jwt -> jwt.user().expiresAtMillis() > log.nowMillis())
                        .map(any -> "the user has signed out: get a JWT with a later iat")
                        .or(() -> one.refusal(token)))
                .orElse("the token expired, its key has ended, its user has signed out, or this cluster does not trust"
                        + " its signature: get another one");
    }

    /** Authenticates a key; empty if it is in doubt, or invalid while the node needs one. */
    public Optional<Caller> ofKey(String text) {
        return lastKnown(text).filter(caller -> !caller.isInDoubt());
    }

    private Optional<Caller> lastKnown(String text) {
        return KeySecret.read(text).flatMap(this::of).or(this::ifOpen);
    }

    private Optional<Caller> ifOpen() {
        return isOpen() ? Optional.of(stranger()) : Optional.empty();
    }

    private Optional<Caller> of(KeySecret secret) {
        Optional<KeyTable.Entry> entry = keys.find(secret.id());
        boolean matches =
                secret.hash().equals(entry.isPresent() ? entry.get().key.hash() : DUMMY_HASH);
        return entry.filter(any -> matches).flatMap(key -> caller(key, key.key.principal(), AllowedPaths.ANYWHERE, ""));
    }

    private Optional<Caller> caller(KeyTable.Entry key, Principal principal, AllowedPaths reach, String token) {
        Caller.Lease lease = new Caller.Lease(
                token, principal.expiresAtMillis(), () -> keys.has(key), key.isStored ? log : KeyLog.NONE);
        return Optional.of(new Caller(principal, key.quota, reach, log, lease)).filter(Caller::isInForce);
    }

    /** Authenticates a page token or a JWT; empty if it is forged or has ended. */
    public Optional<Caller> ofToken(String text) {
        Optional<String> keyId = PageToken.keyId(text);
        if (keyId.isEmpty()) {
            return provider.flatMap(one -> one.verify(text, this::nowMillis))
                    .flatMap(jwt -> ofUser(jwt.user(), AllowedPaths.ANYWHERE, text, jwt.issuedAtMillis(), () -> true));
        }
        return keyId.flatMap(keys::find)
                .flatMap(key -> verify(text, key.key).flatMap(token -> {
                    Principal principal = token.principal(key.key.principal());
                    return token.user().isEmpty()
                            ? caller(key, principal, token.reach(), text)
                            : ofUser(principal, token.reach(), text, token.issuedAtMillis(), () -> keys.has(key));
                }));
    }

    /** The date of a new token of a user. The clock that has timed the last sign-out may be ahead of this one. */
    private long nowMillis(Principal user) {
        return Math.max(
                System.currentTimeMillis(),
                users.of(user.tenant(), user.user().orElseThrow()).validSinceMillis());
    }

    private Optional<Caller> ofUser(
            Principal user, AllowedPaths reach, String token, long issuedAtMillis, BooleanSupplier hasKey) {
        EndUsers.Person person = users.of(user.tenant(), user.user().orElseThrow());
        Caller.Lease lease = new Caller.Lease(
                token, user.expiresAtMillis(), () -> hasKey.getAsBoolean() && person.isSignedIn(issuedAtMillis), log);
        return Optional.of(new Caller(user, person, reach, log, lease)).filter(Caller::isInForce);
    }

    /** Tokens that a key has signed stay valid for one lifetime after the cluster got its first secret. */
    private Optional<PageToken> verify(String text, ApiKey key) {
        KeyRing ring = keys.ring();
        long now = System.currentTimeMillis();
        boolean isFirst = ring.secret().isEmpty()
                || (ring.previous().isEmpty()
                        && now - ring.secretSinceMillis() < TimeUnit.SECONDS.toMillis(TOKEN_SECONDS_MAX));
        return Stream.concat(
                        ring.accepted(now).flatMap(stored -> log.open(stored).stream()),
                        isLegacy && isFirst ? Stream.of("") : Stream.empty())
                .flatMap(secret -> PageToken.read(text, signer(secret, key)).stream())
                .findFirst()
                .filter(token -> TimeUnit.SECONDS.toMillis(token.expiresAt()) <= log.nowMillis() + KeyRing.LIFE_MILLIS);
    }

    /** A signature needs both the secret, which is on the log, and the hash of the key. */
    private static Function<String, byte[]> signer(String secret, ApiKey key) {
        return text -> key.hash().sign(secret + text);
    }

    /**
     * Signs a token; the first one gives the cluster its secret. Calls one of the two callbacks, on
     * this loop.
     */
    public void sign(PageToken wish, Consumer<String> onSigned, Consumer<Answer> onRefusal) {
        ApiKey key = keys.find(wish.keyId()).orElseThrow().key;
        PageToken token = wish.user().isEmpty() ? wish : wish.issuedAt(nowMillis(wish.principal(key.principal())));
        Consumer<String> signing = secret -> onSigned.accept(token.text(signer(secret, key)));
        signingSecret()
                .ifPresentOrElse(
                        signing,
                        () -> log.setTokenSecret(answer -> signingSecret()
                                .ifPresentOrElse(
                                        signing,
                                        () -> onRefusal.accept(
                                                answer instanceof Answer.Accepted ? SharedTable.STALE : answer))));
    }

    private Optional<String> signingSecret() {
        KeyRing ring = keys.ring();
        return log.open(ring.signing(System.currentTimeMillis()))
                .filter(secret -> !secret.isEmpty() && !log.isCopied(ring));
    }

    /** Whether {@code operator}, who has the scope {@code operate}, may run the cluster. */
    public boolean mayRunCluster(Principal operator) {
        return operator.isOwner() || isLegacy || (log.ring().isPresent() && !keys.hasOwner(log.nowMillis()));
    }
}
