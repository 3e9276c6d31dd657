package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.packed.PackableCommand;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sets scores like Redis' {@code ZADD} and {@code ZINCRBY}, but a best score never gets worse. A
 * missing leaderboard is opened with the default rules.
 *
 * <pre>
 *   flags u8 (64 = has decimals) | [decimals u8]
 *   | tenant u32 | leaderboard text | count u32 | (score u64 | user text) of each
 * </pre>
 *
 * @param flags the options of {@code ZADD} as bits
 * @param tenant the owning tenant
 * @param leaderboard the leaderboard id
 * @param entries at least one, and only one with {@link #ADDS}
 * @param decimals those of the {@link Units} of the entries; in an event, those of the leaderboard
 */
@Message(value = PutScores.NUMBER, format = 1)
public record PutScores(
        int flags,
        int tenant,
        String leaderboard,
        List<Entry> entries,
        @Since(5) int decimals) implements MemberChange, PackableCommand<Leaderboards> {
    static final int NUMBER = 0x0204;

    private static final int PACKED_ENTRIES_MAX = 8;
    private static final int HAS_DECIMALS = 64;

    /** {@code NX}: only adds new members. */
    public static final int NEW_ONLY = 1;

    /** {@code XX}: only updates existing members. */
    public static final int KNOWN_ONLY = 2;

    /** {@code GT}: updates an existing member only if the new score is greater. */
    public static final int MORE_ONLY = 4;

    /** {@code LT}: updates an existing member only if the new score is less. */
    public static final int LESS_ONLY = 8;

    /** {@code CH}: the reply counts changed members as well as new ones. */
    public static final int COUNTS_CHANGES = 16;

    /** {@code INCR}: adds to the current score and replies with the sum. */
    public static final int ADDS = 32;

    /** The scores stem from other keys, so no earlier ones are known. */
    public static final int COPIED = 128;

    /** A member with its new score or increment. */
    public record Entry(Player player, long score) {}

    public PutScores(int flags, int tenant, String leaderboard, List<Entry> entries) {
        this(flags, tenant, leaderboard, entries, 0);
    }

    public PutScores asCopy() {
        return new PutScores(flags | COPIED, tenant, leaderboard, entries, decimals);
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    @Override
    public void write(Sink sink) {
        if (decimals == 0) {
            sink.u8(flags);
        } else {
            sink.u8(flags | HAS_DECIMALS).u8(decimals);
        }
        sink.u32(tenant).text(leaderboard).u32(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            sink.u64(entries.get(i).score()).text(entries.get(i).player().user());
        }
    }

    @Override
    public boolean isPackable() {
        return entries.size() <= PACKED_ENTRIES_MAX;
    }

    @Override
    public Answer answer(Event<Leaderboards> event) {
        ScoresPut put = (ScoresPut) event;
        return ScoreChanges.answer(put.cause(), put.result());
    }

    /** The hashed key of the leaderboard. */
    public Id128 name() {
        return entries.get(0).player().leaderboardName();
    }

    @Override
    public long touch(Leaderboards state) {
        return state.touch(entries.get(0).player(), Optional.empty());
    }

    @Override
    public Growth growth(Leaderboards state) {
        return has(KNOWN_ONLY)
                        || entries.stream().allMatch(one -> BoardHolders.isKnown(state, one.player, Optional.empty()))
                ? Growth.NONE
                : Growth.NEW_ITEM;
    }

    @Override
    public Optional<Holder> holder(Leaderboards state) {
        return Optional.of(BoardHolders.LEADERBOARD.of(tenant, leaderboard));
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        Id128 name = name();
        if (state.keys().hash(name, moment).isPresent()) {
            return Outcome.refused(KeyRejection.WRONG_TYPE);
        }
        Optional<Leaderboard> found = state.find(name);
        if (!state.keys().hasLeaderboardExpired(name, moment)) {
            return decide(state, found);
        }
        Outcome<Leaderboards> afresh = decide(state, Optional.empty());
        return afresh instanceof Outcome.Logged<Leaderboards> logged
                ? logged.behind(LeaderboardCommand.deletion(found.orElseThrow(), leaderboard))
                : afresh;
    }

    private Outcome<Leaderboards> decide(Leaderboards state, Optional<Leaderboard> found) {
        if (found.isPresent() && !found.get().rules().isRankedHere()) {
            return Outcome.refused(LeaderboardRejection.LEADERBOARD_SPREAD);
        }
        Optional<Answer> refusal = found.isEmpty() ? refusalToOpen(state, tenant, leaderboard) : Optional.empty();
        if (refusal.isPresent()) {
            return Outcome.answered(refusal.get());
        }
        int wanted = found.isPresent() ? state.decimals(found.get()) : 0;
        if (wanted != decimals) {
            return decideWithDecimals(state, found, wanted);
        }
        Optional<ScoreChanges> changes = ScoreChanges.of(this, state, found);
        if (changes.isEmpty()) {
            return Outcome.refused(LeaderboardRejection.SCORE_OUT_OF_RANGE);
        }
        long season = found.isPresent() ? found.get().season() : state.freed.seasonNumbers.next();
        return changes.get().list().isEmpty()
                ? Outcome.answered(changes.get().answer())
                : Outcome.logged(new ScoresPut(
                        changes.get().result(), season, this, changes.get().list()));
    }

    private Outcome<Leaderboards> decideWithDecimals(Leaderboards state, Optional<Leaderboard> found, int wanted) {
        List<Entry> scaled = new ArrayList<>();
        for (Entry entry : entries) {
            BigDecimal score = BigDecimal.valueOf(entry.score, decimals);
            Optional<Long> units = Units.of(score, wanted);
            if (units.isEmpty()) {
                if (Units.decimalsOf(score).orElseThrow() <= wanted) {
                    return Outcome.refused(LeaderboardRejection.SCORE_OUT_OF_RANGE);
                }
                return Outcome.answered(Units.refusal(Units.misfit(score, wanted)));
            }
            scaled.add(new Entry(entry.player, units.get()));
        }
        return new PutScores(flags, tenant, leaderboard, scaled, wanted).decide(state, found);
    }

    /** The reason why a missing Redis key cannot get a leaderboard here. */
    public static Optional<Answer> refusalToOpen(Leaderboards state, int tenant, String key) {
        if (KeyRule.isForeign(state, tenant, key)) {
            return Optional.of(SharedTable.STALE);
        }
        if (state.lifecycle().wouldMixCopies(BoardKeys.name(tenant, key), false)) {
            return Optional.of(Answer.rejected(LeaderboardRejection.PARTITIONING_DIFFERS));
        }
        return state.hasRoomForSeason(false)
                ? Optional.empty()
                : Optional.of(Answer.rejected(LeaderboardRejection.LEADERBOARDS_EXHAUSTED));
    }

    static PutScores read(Source source) {
        int flags = source.u8();
        int decimals = (flags & HAS_DECIMALS) == 0 ? 0 : source.u8();
        int tenant = source.u32();
        String leaderboard = source.text();
        int count = source.u32();
        List<Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long score = source.u64();
            entries.add(new Entry(Player.of(tenant, leaderboard, source.text()), score));
        }
        return new PutScores(flags & ~HAS_DECIMALS, tenant, leaderboard, entries, decimals);
    }
}
