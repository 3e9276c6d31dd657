package io.windlass.edge.access;

/**
 * The JWTs that stand for end users.
 *
 * @param keys the file or the address of the identity provider's public keys
 * @param issuer the required claim {@code iss}
 * @param audience the required claim {@code aud}
 * @param claim the claim that names the user
 * @param tenant the tenant of these users
 */
public record JwtSettings(String keys, String issuer, String audience, String claim, int tenant) {
    /** Whether {@link #keys} is an address rather than a file. */
    public boolean isRemote() {
        return keys.startsWith("https://") || keys.startsWith("http://");
    }
}
