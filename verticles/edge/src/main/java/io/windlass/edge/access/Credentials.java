package io.windlass.edge.access;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * The parts of an HTTP request needed to authenticate and authorize it.
 *
 * @param authorization the header of that name
 * @param token the parameter {@code access_token} (RFC 6750, section 2.3), which a page can send
 *     where it cannot set headers
 */
public record Credentials(Optional<String> authorization, Optional<String> token) {
    /** The query parameter that carries the token. */
    public static final String TOKEN = "access_token";

    /** The bearer token (RFC 6750), or the password of basic authentication (RFC 7617). */
    Optional<String> secret() {
        return after("Bearer ").or(() -> after("Basic ").flatMap(Credentials::password));
    }

    /** The scheme is case-insensitive (RFC 9110, section 11.1). */
    private Optional<String> after(String scheme) {
        return authorization
                .filter(header -> header.regionMatches(true, 0, scheme, 0, scheme.length()))
                .map(header -> header.substring(scheme.length()).strip());
    }

    private static Optional<String> password(String encoded) {
        try {
            String pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
            int colon = pair.indexOf(':');
            return colon < 0 ? Optional.empty() : Optional.of(pair.substring(colon + 1));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Whether the request has a page token or a JWT; both have dots, and a key has none. */
    public boolean hasToken() {
        return token.isPresent()
                || authorization.filter(header -> header.indexOf('.') >= 0).isPresent();
    }
}
