package io.windlass.kernel.endpoint;

import io.windlass.kernel.record.Since;
import java.util.List;
import java.util.stream.Stream;

/**
 * The API keys on the log and the secret that signs tokens, as the ports read them. Immutable.
 *
 * @param secret empty until the first token is issued or a key seals; its sealing key is that of the cluster
 * @param secretSinceMillis the time from which the secret signs, since 1970
 * @param previous the secret that signs until then; empty before the first rotation; see {@link #RETIRED}
 * @param incarnation that of the cluster which has drawn the secret
 */
public record KeyRing(
        long number,
        List<Key> keys,
        String secret,
        long secretSinceMillis,
        @Since(6) String previous,
        @Since(6) int incarnation)
        implements SharedTable {
    /** The ring of a cluster that has stored nothing. */
    public static final KeyRing EMPTY = new KeyRing(0, List.of(), "", 0, "", 0);

    /** The field for which the secrets are sealed, in tenant 0. */
    public static final String FIELD = "token secret";

    /** The prefix of a previous secret that signs at no time, since the source of a restore may have it. */
    public static final String RETIRED = "retired:";

    /** The time for which a token may be valid: an hour, and five minutes by which clocks may differ. */
    public static final long LIFE_MILLIS = 3_900_000;

    /**
     * A key without its secret.
     *
     * @param hash of its id and secret, hexadecimal
     */
    public record Key(Principal principal, String hash) {}

    /** The secret that signs at this time, as it is stored. */
    public String signing(long nowMillis) {
        return nowMillis < secretSinceMillis && !previous.isEmpty() && !previous.startsWith(RETIRED)
                ? previous
                : secret;
    }

    /** The secrets whose tokens may be valid at this time, as they are stored. */
    public Stream<String> accepted(long nowMillis) {
        return Stream.of(secret, nowMillis < secretSinceMillis + LIFE_MILLIS ? previous : "")
                .map(one -> one.replace(RETIRED, ""))
                .filter(one -> !one.isEmpty());
    }

    /** Omits the secret and the hashes. */
    @Override
    public String toString() {
        return "key ring " + number;
    }
}
