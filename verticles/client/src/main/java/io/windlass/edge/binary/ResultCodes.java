package io.windlass.edge.binary;

import java.util.Map;

/** Maps numeric result codes to the error codes of the HTTP API. */
public final class ResultCodes {
    private static final Map<Integer, String> NAMES = Map.ofEntries(
            Map.entry(16, "overloaded"),
            Map.entry(17, "starting"),
            Map.entry(18, "no-leader"),
            Map.entry(19, "leader-changed"),
            Map.entry(20, "storage-full"),
            Map.entry(21, "outcome-unknown"),
            Map.entry(22, "not-supported-across-partitions"),
            Map.entry(23, "rate-limited"),
            Map.entry(26, "replica-behind"),
            Map.entry(27, "internal-error"),
            Map.entry(28, "command-too-large"),
            Map.entry(29, "failed"),
            Map.entry(30, "position-expired"),
            Map.entry(1025, "source-not-found"),
            Map.entry(1026, "destination-not-found"),
            Map.entry(1027, "source-closed"),
            Map.entry(1028, "source-frozen"),
            Map.entry(1029, "destination-closed"),
            Map.entry(1030, "destination-frozen"),
            Map.entry(1031, "currency-mismatch"),
            Map.entry(1032, "insufficient-funds"),
            Map.entry(1033, "balance-overflow"),
            Map.entry(1040, "account-not-found"),
            Map.entry(1048, "idempotency-mismatch"),
            Map.entry(1088, "leaderboard-not-found"),
            Map.entry(1092, "event-exists-different"),
            Map.entry(1093, "score-out-of-range"),
            Map.entry(1096, "leaderboard-spread"),
            Map.entry(1148, "leaderboard-has-decimals"),
            Map.entry(1100, "same-account"),
            Map.entry(1101, "unknown-currency"),
            Map.entry(1102, "amount-not-positive"),
            Map.entry(1103, "id-in-future"),
            Map.entry(1104, "unknown-handle"),
            Map.entry(1105, "unsupported-operation"),
            Map.entry(1106, "forbidden"),
            Map.entry(1110, "invalid-id"),
            Map.entry(1111, "unknown-leaderboard"),
            Map.entry(1112, "invalid-field"));

    private ResultCodes() {}

    /** The name of a non-zero {@code code}; {@code code-N} if this version does not know it. */
    public static String name(int code) {
        return NAMES.getOrDefault(code, "code-" + code);
    }
}
