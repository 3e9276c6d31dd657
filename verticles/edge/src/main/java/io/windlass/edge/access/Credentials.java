package io.windlass.edge.access;

import java.util.Optional;

/**
 * The parts of an HTTP request needed to authenticate and authorize it.
 *
 * @param authorization the header of that name
 * @param token the parameter {@code access_token} (RFC 6750, section 2.3), which a page can send
 *     where it cannot set headers
 * @param path the request path, still encoded
 * @param query the query string, possibly empty
 */
public record Credentials(
        Optional<String> authorization, Optional<String> token, String path, String query) {
    /** The query parameter that carries the token. */
    public static final String TOKEN = "access_token";

    private static final String SCHEME = "Bearer ";

    /** RFC 6750, section 2.1; the scheme is case-insensitive (RFC 9110, section 11.1). */
    Optional<String> bearer() {
        return authorization
                .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
                .map(header -> header.substring(SCHEME.length()).strip());
    }

    /** Whether the request has a page token or a JWT; both have dots, and a key has none. */
    public boolean hasToken() {
        return token.isPresent()
                || authorization.filter(header -> header.indexOf('.') >= 0).isPresent();
    }
}
