package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.archive.ArchivedScore;
import io.windlass.features.leaderboard.archive.FreedRows;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.Optional;

/**
 * A score was reported. The user's points may be unchanged.
 *
 * <pre>
 *   flags u8 (1 = user text, 2 = has an event id, 4 = id text) | leaderboard u32 | member 16
 *   | points after: u64 u64 | score before | report | [event id 16 [id text]] | [user text]
 * </pre>
 *
 * @param leaderboard the number of the leaderboard
 * @param member see {@code Score}
 * @param user the user id; formats 1 and 2 have it only for a new member
 * @param report the reported score or delta
 * @param before the previous score
 * @param after the new points
 * @param event the id of the event, if it has one
 */
@Message(value = Scored.NUMBER, format = 1)
public record Scored(
        long leaderboard,
        Id128 member,
        Optional<String> user,
        ScoreReport report,
        Held before,
        Points after,
        Optional<CommandId> event)
        implements LeaderboardEvent, ScoreEvent {
    static final int NUMBER = 0x0282;
    private static final int HAS_USER = 1;
    private static final int HAS_EVENT = 2;
    private static final int ID_TEXT = 4;

    @Override
    public int type() {
        return NUMBER;
    }

    @Override
    public void write(Sink sink) {
        boolean hasText = event.isPresent() && !event.get().isUuid();
        sink.u8((user.isPresent() ? HAS_USER : 0) | (event.isPresent() ? HAS_EVENT : 0) | (hasText ? ID_TEXT : 0));
        sink.u32((int) leaderboard).u128(member).u64(after.first()).u64(after.second());
        before.write(sink);
        report.write(sink);
        event.ifPresent(id -> {
            sink.u128(id.value());
            id.writeText(sink);
        });
        user.ifPresent(sink::text);
    }

    @Override
    public void evolve(Leaderboards state, Moment moment) {
        Leaderboard current = state.leaderboard(leaderboard);
        if (current.isRedisOnly()) {
            state.leaderboards.put(current.without(Leaderboard.REDIS_ONLY));
        }
        Leaderboard board = report.season().isEmpty()
                ? current
                : state.inSeason(current, report.season()).orElseThrow();
        state.place(board, member, user, after, moment.sequence());
        // Event ids are deduplicated across seasons, so remove the season from the key.
        Id128 scope = Leaderboard.eventScope(Leaderboard.member(member, board.season()), leaderboard, board.flags());
        event.ifPresent(id -> state.events.add(new DecidedId(scope, id.value(), moment.sequence(), 0)));
    }

    @Override
    public Answer answer(Leaderboards state, Moment moment) {
        return Answer.done(new LeaderboardDocuments.Reported(userOf(state), after, report.decimals(), moment, false));
    }

    /** Like the rank, the warning tells of the leaderboard as it is now. */
    @Override
    public Answer settled(Leaderboards committed, Answer answer) {
        boolean hasReplacedTotal = !report.isChange()
                && !before.isNothing()
                && committed
                        .numbered(leaderboard)
                        .map(row -> row.rules().operator())
                        .filter(operator -> operator == Operator.INCR || operator == Operator.DECR)
                        .isPresent();
        Answer warned = hasReplacedTotal
                        && answer instanceof Answer.Accepted accepted
                        && accepted.document() instanceof LeaderboardDocuments.Reported told
                ? Answer.done(
                        new LeaderboardDocuments.Reported(told.user(), after, told.decimals(), told.moment(), true))
                : answer;
        return committed.view().ranked(warned, leaderboard, member);
    }

    @Override
    public List<Notice> notices(Leaderboards committed, Moment moment) {
        String known = userOf(committed);
        String name = known.isEmpty()
                ? committed
                        .past
                        .archived(leaderboard, member)
                        .map(ArchivedScore::user)
                        .orElse("")
                : known;
        if (name.isEmpty()) {
            // An event without its user, whose member has been purged since.
            return List.of();
        }
        FreedRows.BoardName board = committed.freed.board(leaderboard, moment);
        Player player = Player.of(board.tenant(), board.id(), name);
        int season = committed.freed.ordinal(Leaderboard.seasonOf(player, member), moment);
        return List.of(LeaderboardDocuments.notice(player, season, Optional.of(after), report.decimals()));
    }

    /** Only the member's row has the user, if the event has none. */
    @Override
    public List<Notice> noticesAfterHeir(Leaderboards committed, Moment moment) {
        boolean isPresent = user.isEmpty()
                && committed
                        .numbered(leaderboard)
                        .filter(row -> !row.isDeleted())
                        .isPresent()
                && committed
                        .score(member)
                        .map(Score::held)
                        .or(() -> committed
                                .past
                                .archived(leaderboard, member)
                                .map(score -> score.key().held()))
                        .equals(Optional.of(new Held(after, moment.sequence())));
        return isPresent ? notices(committed, moment) : List.of();
    }

    @Override
    public Held before(Player player) {
        return before;
    }

    @Override
    public Command<Leaderboards> cause(Leaderboards state) {
        if (state.numbered(leaderboard).isEmpty()) {
            // A later state has freed the leaderboard, and no other has an empty id.
            return new ReportScore(Player.of(0, "", userOf(state)), report, false);
        }
        Leaderboard row = state.leaderboard(leaderboard);
        ReportScore score = new ReportScore(
                Player.of(row.tenant(), state.idOf(row), userOf(state)),
                report,
                row.rules().isSpread(),
                row.hashesWholeIds());
        if (!row.isDeleted() && state.profiles().hasMetadata(member)) {
            return PlayerCommand.report(score, event, Profile.Change.NONE);
        }
        // The event ids of a leaderboard end with it.
        return event.isPresent() && !row.isDeleted() ? new ReportEvent(event.get(), score) : score;
    }

    @Override
    public boolean isSameFact(Event<?> again) {
        return again instanceof Scored now
                && now.equals(new Scored(leaderboard, member, user.or(now::user), report, before, after, event));
    }

    static Scored read(Source source) {
        int flags = source.u8();
        long leaderboard = source.u32();
        Id128 member = source.u128();
        Points after = new Points(source.u64(), source.u64());
        Held before = Held.read(source);
        ScoreReport report = ScoreReport.read(source);
        Optional<CommandId> event = (flags & HAS_EVENT) == 0
                ? Optional.empty()
                : Optional.of(CommandId.read(source.u128(), (flags & ID_TEXT) != 0, source));
        Optional<String> user = (flags & HAS_USER) == 0 ? Optional.empty() : Optional.of(source.text());
        return new Scored(leaderboard, member, user, report, before, after, event);
    }

    private String userOf(Leaderboards state) {
        return user.or(() -> state.row(member).map(state::userOf)).orElse("");
    }

    @Override
    public boolean concerns(Leaderboard board, Player player) {
        return member.equals(board.member(player));
    }

    @Override
    public Optional<Id128> entered(Leaderboards state) {
        return Optional.of(leaderboard)
                .filter(any -> before.isNothing())
                .flatMap(state::numbered)
                .map(row -> BoardKeys.name(row.tenant(), state.idOf(row)));
    }
}
