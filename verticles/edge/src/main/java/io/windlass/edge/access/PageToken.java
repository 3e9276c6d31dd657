package io.windlass.edge.access;

import io.windlass.kernel.endpoint.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A short-lived token that grants a web page a subset of a key's permissions. Any node with the
 * same keys accepts it.
 *
 * <pre>
 *   page.(key's id).(claims).(HMAC-SHA256 of the preceding text)     both in base64url
 *   claims: expiry in seconds since 1970 | scopes | places, separated by spaces
 * </pre>
 *
 * @param keyId the id of the signing key
 * @param expiresAt in seconds since 1970
 * @param scopes the granted scopes
 * @param reach the paths for which it is valid
 */
record PageToken(String keyId, long expiresAt, Set<Endpoint.Scope> scopes, AllowedPaths reach) {
    private static final String PREFIX = "page.";
    private static final Pattern CLAIMS = Pattern.compile("[0-9]{1,18} [a-z+]+ .*");

    String text(KeyHash key) {
        String words = scopes.stream().map(Endpoint.Scope::word).collect(Collectors.joining("+"));
        String claims = expiresAt + " " + words + " " + String.join(" ", reach.places());
        String signed = PREFIX + keyId + "." + encode(claims.getBytes(StandardCharsets.UTF_8));
        return signed + "." + encode(key.sign(signed));
    }

    /** Extracts the signing key's id without verifying it; empty if {@code text} is not a token. */
    static Optional<String> keyId(String text) {
        String[] parts = text.split("\\.", -1);
        boolean isToken = parts.length == 4 && text.startsWith(PREFIX) && KeySecret.isId(parts[1]);
        return isToken ? Optional.of(parts[1]) : Optional.empty();
    }

    /**
     * Verifies and parses a token accepted by {@link #keyId}; empty if {@code key} did not sign it
     * or its claims are malformed.
     */
    static Optional<PageToken> read(String text, KeyHash key) {
        int end = text.lastIndexOf('.');
        if (!key.hasSigned(text.substring(0, end), decode(text.substring(end + 1)))) {
            return Optional.empty();
        }
        String[] parts = text.split("\\.", -1);
        String claims = new String(decode(parts[2]), StandardCharsets.UTF_8);
        if (!CLAIMS.matcher(claims).matches()) {
            return Optional.empty();
        }
        List<String> words = List.of(claims.split(" ", -1));
        Set<Endpoint.Scope> scopes =
                Arrays.stream(Endpoint.Scope.values())
                        .filter(one -> List.of(words.get(1).split("\\+", -1)).contains(one.word()))
                        .collect(Collectors.toUnmodifiableSet());
        AllowedPaths reach = new AllowedPaths(List.copyOf(words.subList(2, words.size())));
        return Optional.of(new PageToken(parts[1], Long.parseLong(words.get(0)), scopes, reach));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] decode(String text) {
        try {
            return Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException noBase64) {
            return new byte[0];
        }
    }
}
