package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A compare-and-set: applies a change only if all members still have their expected scores. Only
 * the change itself is logged.
 *
 * <pre>
 *   type u16 | the change | count u32 | (user text | has a score u8 [| points u64 u64]) of each
 * </pre>
 *
 * @param change the command to execute
 * @param expected members of the same leaderboard
 */
@Message(value = 0x0208, format = 2)
public record GuardedChange(MemberChange change, List<Expected> expected) implements LeaderboardCommand, BoardRemoval {
    /**
     * The expected score of a member.
     *
     * @param player the member
     * @param points empty if the member has no score
     */
    public record Expected(Player player, Optional<Points> points) {
        /** Returns the current score of {@code player} as the expected one. */
        static Expected of(Leaderboards state, Player player) {
            return new Expected(
                    player,
                    state.find(player.leaderboardName())
                            .flatMap(row -> state.score(row, player))
                            .map(Score::points));
        }

        void write(Sink sink) {
            sink.text(player.user()).u8(points.isPresent() ? 1 : 0);
            points.ifPresent(has -> sink.u64(has.first()).u64(has.second()));
        }

        static Expected read(Source source, MemberChange change) {
            Player player = Player.of(change.tenant(), change.leaderboard(), source.text());
            boolean hasPoints = source.u8() != 0;
            return new Expected(
                    player, hasPoints ? Optional.of(new Points(source.u64(), source.u64())) : Optional.empty());
        }
    }

    @Override
    public void write(Sink sink) {
        sink.u16(change.type());
        change.write(sink);
        sink.u32(expected.size());
        expected.forEach(one -> one.write(sink));
    }

    @Override
    public boolean isFreeing() {
        return change.isFreeing();
    }

    @Override
    public OptionalInt chargedTenant() {
        return change.chargedTenant();
    }

    @Override
    public long touch(Leaderboards state) {
        return change.touch(state);
    }

    @Override
    public Growth growth(Leaderboards state) {
        return change.growth(state);
    }

    @Override
    public Optional<Holder> holder(Leaderboards state) {
        return change.holder(state);
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        return expected.stream().allMatch(one -> one.equals(Expected.of(state, one.player())))
                ? change.decide(state, moment)
                : Outcome.refused(LeaderboardRejection.SCORES_CHANGED_MEANWHILE);
    }

    public static GuardedChange read(Source source) {
        MemberChange change = source.u16() == PutScores.NUMBER ? PutScores.read(source) : RemoveMembers.read(source);
        return new GuardedChange(change, source.list(source.u32(), item -> Expected.read(item, change)));
    }

    @Override
    public String key() {
        return change.leaderboard();
    }
}
