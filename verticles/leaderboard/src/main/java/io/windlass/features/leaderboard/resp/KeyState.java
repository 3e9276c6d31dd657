package io.windlass.features.leaderboard.resp;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.keyrules.ReplaceMembers;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.features.leaderboard.staging.StagedSets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A key as a plan finds it in the committed rows.
 *
 * @param type {@link #NONE}, {@link #ZSET} or {@link #HASH}
 * @param expiresAtMillis {@link KeyRow#NEVER}, or its expiry, which for a leaderboard may have
 *     passed
 * @param size the number of members of a sorted set
 * @param isUnowned see {@link Members#isOwned}
 * @param members those of a sorted set, the highest score first, if they were asked for
 */
record KeyState(
        String type,
        long expiresAtMillis,
        int size,
        boolean isUnowned,
        List<ReplaceMembers.Member> members,
        @Since(5) int decimals) {
    static final String NONE = "none";
    static final String ZSET = "zset";
    static final String HASH = "hash";

    /** The limit of the members that one command reads from its sources. */
    static final int MEMBERS_MAX = 100_000;

    static final int NO_MEMBERS = -1;

    /** The memory of a member with a usual name while a plan works on it. */
    private static final int MEMBER_BYTES = 400;

    private static final Answer MORE_THAN_SCORES = Units.refusal(StagedSets.MORE_THAN_SCORES);

    static String typeOf(Leaderboards state, Id128 name, Moment now) {
        if (state.keys().hash(name, now).isPresent()) {
            return HASH;
        }
        return Members.of(state, name, now).size() > 0 ? ZSET : NONE;
    }

    boolean exists() {
        return !type.equals(NONE);
    }

    boolean isHash() {
        return type.equals(HASH);
    }

    boolean expires() {
        return expiresAtMillis != KeyRow.NEVER;
    }

    /** The step that reserves memory for the members that a plan will read, or refuses them. */
    static Step<Leaderboards, Answer> reserve(long members, int limit) {
        return members > limit ? Plan.done(tooMany(limit)) : Plan.reserve(members * MEMBER_BYTES);
    }

    private static Answer tooMany(int limit) {
        return RedisArguments.refusal("the command reads at most " + limit + " members of its sources");
    }

    /**
     * Reads a key with up to {@code limit} members, or with those {@code among} some names.
     *
     * @param isMove whether to refuse members that have more than a score
     */
    record ReadKey(
            Id128 name,
            int limit,
            Optional<List<String>> among,
            @Since(4) boolean isMove) implements Lookup<Leaderboards, KeyState> {
        @Override
        public Finding<Leaderboards> ask(Leaderboards state, Moment now, Consumer<KeyState> found) {
            Members members = Members.of(state, name, now);
            if (!members.isRankedHere()) {
                return new Finding.Found<>(Answer.rejected(LeaderboardRejection.LEADERBOARD_SPREAD));
            }
            if (limit != NO_MEMBERS && members.size() > limit) {
                return new Finding.Found<>(tooMany(limit));
            }
            List<LeaderboardView.Entry> entries = limit == NO_MEMBERS ? List.of() : members.read(0, members.size());
            if (isMove && entries.stream().anyMatch(one -> members.hasMoreThanScore(name, one))) {
                return new Finding.Found<>(MORE_THAN_SCORES);
            }
            long expiry = state.keys()
                    .find(name)
                    .filter(row -> !row.isHash() || !row.hasExpired(now))
                    .map(KeyRow::expiresAtMillis)
                    .orElse(KeyRow.NEVER);

            return Lookup.done(
                    found,
                    new KeyState(
                            typeOf(state, name, now),
                            expiry,
                            members.size(),
                            !members.isOwned(),
                            wanted(members, entries),
                            members.decimals()));
        }

        private List<ReplaceMembers.Member> wanted(Members members, List<LeaderboardView.Entry> entries) {
            if (among.isPresent()) {
                return ReplaceMembers.Member.among(members, name, among.get());
            }
            return entries.stream()
                    .map(one ->
                            new ReplaceMembers.Member(one.user(), one.points().first()))
                    .toList();
        }
    }
}
