package io.windlass.kernel.packed;

import java.util.Arrays;
import java.util.Optional;

/** The claims of packed commands: one for each single request that has a key, or the same for all items of a batch. */
public final class KeyClaims {
    private KeyClaim[] claims = {};

    public boolean isEmpty() {
        return claims.length == 0;
    }

    public void set(int index, KeyClaim claim) {
        if (index >= claims.length) {
            claims = Arrays.copyOf(claims, 2 * index + 1);
        }
        claims[index] = claim;
    }

    public Optional<KeyClaim> of(int index) {
        return index < claims.length ? Optional.ofNullable(claims[index]) : Optional.empty();
    }
}
