package io.windlass.edge.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.windlass.base.wire.Hmac;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.Principal;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A short-lived token that gives a web page or a phone a part of a key's rights.
 *
 * <pre>
 *   page.(key's id).(claims).(HMAC-SHA256 of the preceding text)     both in base64url
 *   claims: expiry in seconds since 1970 | scopes | places | user=(name) | iat=(milliseconds), separated by spaces
 * </pre>
 *
 * @param keyId the id of the key that asked for it
 * @param expiresAt in seconds since 1970
 * @param scopes the granted scopes
 * @param reach the paths for which it is valid
 * @param user the end user that it is limited to
 * @param issuedAtMillis since 1970; 0 without a user, and before format 4
 */
public record PageToken(
        String keyId,
        long expiresAt,
        Set<Scope> scopes,
        AllowedPaths reach,
        Optional<String> user,
        long issuedAtMillis) {
    private static final String ISSUED = "iat=";
    private static final String PREFIX = "page.";
    private static final String USER = "user=";
    private static final Pattern CLAIMS = Pattern.compile("[0-9]{1,15} [a-z+]+ .*");

    PageToken issuedAt(long millis) {
        return new PageToken(keyId, expiresAt, scopes, reach, user, millis);
    }

    /** The text of this token; {@code signer} makes the MAC of a text. */
    String text(Function<String, byte[]> signer) {
        List<String> claims = new ArrayList<>();
        claims.add(Long.toString(expiresAt));
        claims.add(scopes.stream().map(Scope::word).sorted().collect(Collectors.joining("+")));
        claims.addAll(reach.places());
        user.ifPresent(name -> claims.add(USER + URLEncoder.encode(name, UTF_8)));
        if (issuedAtMillis != 0) {
            claims.add(ISSUED + issuedAtMillis);
        }
        String signed = PREFIX + keyId + "." + encode(String.join(" ", claims).getBytes(UTF_8));
        return signed + "." + encode(signer.apply(signed));
    }

    /** Extracts the id of the key without verifying it; empty if {@code text} is not a token. */
    static Optional<String> keyId(String text) {
        String[] parts = text.split("\\.", -1);
        boolean isToken = parts.length == 4 && text.startsWith(PREFIX) && KeySecret.isId(parts[1]);
        return isToken ? Optional.of(parts[1]) : Optional.empty();
    }

    /**
     * Verifies and parses a token accepted by {@link #keyId}; empty if {@code signer} did not sign
     * it or its claims are malformed.
     */
    static Optional<PageToken> read(String text, Function<String, byte[]> signer) {
        int end = text.lastIndexOf('.');
        if (!Hmac.isEqual(encode(signer.apply(text.substring(0, end))), text.substring(end + 1))) {
            return Optional.empty();
        }
        String[] parts = text.split("\\.", -1);
        try {
            String claims = new String(Base64.getUrlDecoder().decode(parts[2]), UTF_8);
            return CLAIMS.matcher(claims).matches()
                    ? Optional.of(of(parts[1], List.of(claims.split(" ", -1))))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static PageToken of(String keyId, List<String> words) {
        Set<Scope> scopes = Stream.of(words.get(1).split("\\+", -1))
                .flatMap(word -> Grant.scope(word).stream())
                .collect(Collectors.toUnmodifiableSet());
        List<String> rest = words.subList(2, words.size());
        return new PageToken(
                keyId,
                Long.parseLong(words.get(0)),
                scopes,
                new AllowedPaths(rest.stream()
                        .filter(word -> !word.startsWith(USER) && !word.startsWith(ISSUED))
                        .toList()),
                claim(rest, USER).map(name -> URLDecoder.decode(name, UTF_8)),
                claim(rest, ISSUED).map(Long::parseLong).orElse(0L));
    }

    private static Optional<String> claim(List<String> words, String start) {
        return words.stream()
                .filter(word -> word.startsWith(start))
                .map(word -> word.substring(start.length()))
                .findFirst();
    }

    /**
     * The rights of this token: the grants of {@code key} within its scopes, without
     * administration.
     */
    Principal principal(Principal key) {
        List<Grant> grants = new ArrayList<>();
        for (Grant grant : key.grants()) {
            for (Scope scope : List.of(Scope.READ, Scope.WRITE, Scope.SCORE)) {
                if (scopes.contains(scope)
                        && grant.includes(scope)
                        && !grant.system().equals(Grant.KEYS)) {
                    grants.add(new Grant(grant.system(), scope, grant.prefix()));
                }
            }
        }
        long end = Math.min(TimeUnit.SECONDS.toMillis(expiresAt), key.expiresAtMillis());
        return new Principal(Principal.Kind.TOKEN, key.tenant(), keyId, List.copyOf(grants), user, end);
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
