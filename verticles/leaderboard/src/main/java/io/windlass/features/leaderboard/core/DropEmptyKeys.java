package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Deletes the leaderboards of Redis keys that have lost their members. Programs go on to use such a one over HTTP,
 * so its ranks read as empty there, and a write opens it again. Sent by the node, perhaps more than once.
 *
 * <p>Older formats do not store who has opened or written a leaderboard, so theirs all stay. Their events must leave
 * the same rows as ever, so new keys are marked only after an event of format 5: this one without numbers, at the
 * latest.
 */
@Message(value = 0x0251, format = 5)
public record DropEmptyKeys(List<Long> numbers) implements LeaderboardCommand, FreesSpace {
    /** Stands for a dropped leaderboard in reads of its ranks. */
    public static final Leaderboard EMPTY =
            new Leaderboard(0, 0, Leaderboard.Rules.USUAL, 0, 0, 0, Leaderboard.NEVER, 0, 0, Leaderboard.DROPPED);

    private static final int PER_POLL = 1_000;

    /** A partition with no more leaderboards than this need not mark its keys. */
    private static final int UNMARKED = 100;

    /** Whether a leaderboard is known to have no event ids, revocations, settings or past seasons. */
    static boolean isMereKey(Leaderboards state, Leaderboard row) {
        return row.isRedisOnly() && row.revokedAt() == 0 && !new Members(state, Optional.of(row)).isOwned();
    }

    /** Drops all but the {@code kept} newest. Reads committed rows only. */
    static List<Command<Leaderboards>> due(Leaderboards state, int kept) {
        if (!state.freed.boardNumbers.mayHaveFreed() && state.index.next(Math.min(kept, UNMARKED) + 1L) != 0) {
            return List.of(new DropEmptyKeys(List.of()));
        }
        Set<Long> empty = state.index.emptyKeys();
        return empty.size() <= kept
                ? List.of()
                : List.of(new DropEmptyKeys(empty.stream()
                        .limit(Math.min(PER_POLL, empty.size() - kept))
                        .toList()));
    }

    /** Whether the last leaderboard with a name was dropped, and no hash has the name. May read a file. */
    public static boolean isDropped(Leaderboards state, Id128 name) {
        int flags = state.lifecycle()
                .lastNamed(name)
                .map(Leaderboard::flags)
                .or(() -> state.freed.flagsOf(name))
                .orElse(0);
        return (flags & Leaderboard.DROPPED) != 0 && state.keys().find(name).isEmpty();
    }

    /** Decides any command. If it misses a leaderboard that was dropped, it is decided again behind the opening. */
    public static Outcome<Leaderboards> reopening(Command<Leaderboards> command, Leaderboards state, Moment moment) {
        Outcome<Leaderboards> outcome = command.decide(state, moment);
        if (outcome instanceof Outcome.Answered<Leaderboards> answered
                && answered.answer() instanceof Rejected no
                && no.rejection() == LeaderboardRejection.LEADERBOARD_NOT_FOUND
                && state.hasRoomForSeason(false)) {
            return command.holder(state)
                    .filter(board -> isDropped(state, BoardKeys.name(board.tenant(), board.name())))
                    .map(board -> behindOpening(state, board.tenant(), board.name(), command, moment))
                    .orElse(outcome);
        }
        return outcome;
    }

    private static Outcome<Leaderboards> behindOpening(
            Leaderboards state, int tenant, String id, Command<Leaderboards> command, Moment moment) {
        OpenLeaderboard opening = new OpenLeaderboard(tenant, Leaderboard.Rules.USUAL, 0, id, "");
        BoardEvent opened = new BoardEvent.LeaderboardCreated(
                Leaderboard.NEVER, new BoardCommand.CreateLeaderboard(opening, false, Cron.UTC));
        Leaderboards draft = state.drafts().begin();
        opened.evolve(draft, moment);
        Outcome<Leaderboards> outcome = command.decide(draft, moment);
        return outcome instanceof Outcome.Logged<Leaderboards> logged ? logged.behind(opened) : outcome;
    }

    @Override
    public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        Drafts draft = state.drafts().begin().drafts();
        List<Long> dropped = numbers.stream()
                .distinct()
                .filter(number -> state.numbered(number)
                        .filter(row -> !row.isDeleted() && isMereKey(state, row) && draft.isEmpty(row))
                        .isPresent())
                .toList();
        return dropped.isEmpty() && state.freed.boardNumbers.mayHaveFreed()
                ? Outcome.answered(Answer.done())
                : Outcome.logged(new EmptyKeysDropped(new DropEmptyKeys(dropped)));
    }

    @Message(value = 0x02D1, format = 5)
    record EmptyKeysDropped(DropEmptyKeys cause) implements LeaderboardEvent, RecordEvent<Leaderboards> {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.freed.boardNumbers.beginFreeing();
            for (long number : cause.numbers) {
                state.lifecycle().delete(state.leaderboard(number).flagged(Leaderboard.DROPPED));
            }
        }
    }
}
