package io.windlass.kernel.endpoint;

import java.util.List;

/**
 * The API keys on the log and the secret that signs tokens, as the ports read them. Immutable.
 *
 * @param secret empty until the first token is issued
 * @param secretSinceMillis the time at which the secret was stored, since 1970
 */
public record KeyRing(long number, List<Key> keys, String secret, long secretSinceMillis) implements SharedTable {
    /** The ring of a cluster that has stored nothing. */
    public static final KeyRing EMPTY = new KeyRing(0, List.of(), "", 0);

    /**
     * A key without its secret.
     *
     * @param hash of its id and secret, hexadecimal
     */
    public record Key(Principal principal, String hash) {}

    /** Omits the secret and the hashes. */
    @Override
    public String toString() {
        return "key ring " + number;
    }
}
