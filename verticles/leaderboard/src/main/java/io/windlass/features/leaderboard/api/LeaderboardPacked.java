package io.windlass.features.leaderboard.api;

import io.windlass.base.check.Invariant;
import io.windlass.base.layout.ResultLayout;
import io.windlass.base.layout.ScoreLayout;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.KeyHomes;
import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.log.RestoreGap;
import io.windlass.kernel.protocol.PackedKind;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The packed leaderboard messages of the binary protocol. */
public final class LeaderboardPacked {
    /** The type number of frames that carry scores. */
    static final int SCORES = 13;

    static final String UNKNOWN_LEADERBOARD = "unknown-leaderboard";

    /** The wire numbers of the error codes for malformed scores; never reused. */
    private static final Map<String, Integer> CODES =
            Map.of(LeaderboardFields.INVALID_ID, 1_110, UNKNOWN_LEADERBOARD, 1_111, FieldType.INVALID_FIELD, 1_112);

    /** A handle holds the leaderboard's number and the tag of a restore in these low bits, and its slot above them. */
    private static final int NUMBER_BITS = 52;

    private static final long NUMBER_MASK = (1L << NUMBER_BITS) - 1;

    public static final List<PackedKind<Leaderboards>> ALL = List.of(new PackedKind<>(
            SCORES,
            Endpoint.Scope.SCORE,
            ScoreLayout.BYTES,
            ResultLayout.BYTES,
            PackedScores::open,
            LeaderboardPacked::handleOf));

    private LeaderboardPacked() {}

    /** The slot in a handle. */
    static int slot(long handle) {
        return (int) (handle >>> NUMBER_BITS);
    }

    /** The handle with this slot, and the number of {@code handle}. */
    static long inSlot(long slot, long handle) {
        return slot << NUMBER_BITS | (handle & NUMBER_MASK);
    }

    /** Resolves a handle; empty if it is unknown or belongs to another tenant. */
    static Optional<Leaderboard> find(Leaderboards state, int tenant, long handle) {
        return state.numbered(handle & NUMBER_MASK & ~RestoreGap.HANDLE_TAG)
                .filter(row -> state.tags.of(row) == (handle & RestoreGap.HANDLE_TAG))
                .filter(row -> row.tenant() == tenant && !row.isDeleted() && state.decimals(row) == 0);
    }

    /** All error codes, sorted by name. */
    public static SortedMap<String, Integer> codes() {
        return new TreeMap<>(CODES);
    }

    static int code(String malformed) {
        Integer number = CODES.get(malformed);
        Invariant.hold(number != null, "a malformed score has a code without a number");
        return number;
    }

    /** Resolves an id to its handle. The {@code detail} of the reply is always 0. */
    private static Verb.Inquiry<Leaderboards> handleOf(SharedTable.Source edge, int tenant, String id) {
        KeyRule rule = new KeyHomes(edge).known(id).orElse(KeyRule.COLONS);
        return new Verb.Inquiry<>(
                rule.route(tenant, id),
                new FindHandle(tenant, id, rule != KeyRule.COLONS, rule == KeyRule.TOGETHER).asQuestion());
    }

    private record FindHandle(
            int tenant,
            String id,
            @Since(4) boolean isRoutedByTag,
            @Since(5) boolean isRoutedByTenant) implements Lookup<Leaderboards, Void> {
        @Override
        public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<Void> found) {
            KeyRule byKey = isRoutedByTag ? KeyRule.TAGS : KeyRule.COLONS;
            KeyRule rule = isRoutedByTenant ? KeyRule.TOGETHER : byKey;
            return new Finding.Found<>(
                    rule.isStale(state, id)
                            ? SharedTable.STALE
                            : state.find(BoardKeys.name(tenant, id))
                                    .map(row -> state.decimals(row) > 0
                                            ? Answer.rejected(LeaderboardRejection.LEADERBOARD_HAS_DECIMALS)
                                            : handle(state, rule.slot(tenant, id), row))
                                    .orElse(Answer.rejected(LeaderboardRejection.LEADERBOARD_NOT_FOUND)));
        }
    }

    /** Spread leaderboards have no handle: their scores are routed by user, not by leaderboard. */
    private static Answer handle(Leaderboards state, long slot, Leaderboard row) {
        if (row.rules().isSpread()) {
            return Answer.rejected(LeaderboardRejection.LEADERBOARD_SPREAD);
        }
        long handle = inSlot(slot, state.tags.of(row) | row.number());
        return Answer.done(out -> {
            out.number("handle", handle);
            out.number("detail", 0);
        });
    }
}
