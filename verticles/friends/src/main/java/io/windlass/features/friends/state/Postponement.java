package io.windlass.features.friends.state;

import io.windlass.kernel.record.RecordTable;

/**
 * Marks a temporary friendship whose end one user has postponed. The other user has chosen no expiry, and has at most
 * the former end in its place.
 */
public record Postponement(Pair pair, boolean isByFirst) {
    static final RecordTable<Pair, Postponement> ROWS =
            RecordTable.of("friendship-postponements", Pair.class, Postponement.class);
}
