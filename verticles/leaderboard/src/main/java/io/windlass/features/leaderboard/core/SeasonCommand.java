package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.archive.ArchivedScore;
import io.windlass.features.leaderboard.archive.ArchivedSeason;
import io.windlass.features.leaderboard.archive.ArchivedSeason.Stage;
import io.windlass.features.leaderboard.archive.Gaps;
import io.windlass.features.leaderboard.archive.RankKey;
import io.windlass.features.leaderboard.archive.SeasonArchive;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The commands and events of {@link PastSeasons}, which name seasons by number. Only the node sends them, perhaps more
 * than once.
 */
sealed interface SeasonCommand extends LeaderboardCommand {
    /** The event of the command; empty if it is outdated. */
    Optional<SeasonEvent> event(Leaderboards state);

    @Override
    default Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
        return event(state).<Outcome<Leaderboards>>map(Outcome::logged).orElse(Outcome.answered(Answer.done()));
    }

    /** A season in a stage, unless its leaderboard is deleted. */
    private static Optional<ArchivedSeason> find(Leaderboards state, long season, Stage stage) {
        return state.past
                .archive
                .find(season)
                .filter(row -> row.stage() == stage && state.past.boardOf(row).isPresent());
    }

    private static ArchivedSeason row(Leaderboards state, long season) {
        return state.past.archive.find(season).orElseThrow();
    }

    /** An event of these commands. */
    sealed interface SeasonEvent extends LeaderboardEvent, RecordEvent<Leaderboards> {}

    /** Begins the lists of past seasons. */
    @Message(value = 0x0253, format = 5)
    record ArchiveSeasons(long leaderboard, List<Long> seasons) implements SeasonCommand, FreesSpace {
        @Override
        public Optional<SeasonEvent> event(Leaderboards state) {
            return state.numbered(leaderboard)
                    .filter(row -> !row.isDeleted() && seasons.stream().allMatch(state.past::awaitsArchive))
                    .map(any -> new SeasonsArchived(this));
        }
    }

    @Message(value = 0x02D3, format = 5)
    record SeasonsArchived(ArchiveSeasons cause) implements SeasonEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            for (long season : cause.seasons) {
                state.past.archive.seasons.put(ArchivedSeason.begin(season, cause.leaderboard, moment.sequence()));
            }
        }
    }

    /**
     * Moves scores to a list. Rules cannot read ranks, so the leader names the members, whose order is checked.
     *
     * @param from the length of the list
     * @param members none once all have moved
     */
    @Message(value = 0x0254, format = 5)
    record ArchiveScores(long season, int from, List<Id128> members) implements SeasonCommand, FreesSpace {
        @Override
        public Optional<SeasonEvent> event(Leaderboards state) {
            return find(state, season, Stage.MOVING)
                    .filter(row -> row.length() == from && follow(state, row))
                    .map(any -> new ScoresArchived(this));
        }

        private boolean follow(Leaderboards state, ArchivedSeason row) {
            RankKey last = row.last().key();
            for (Id128 member : members) {
                Optional<Score> score = state.score(member);
                if (score.isEmpty() || state.past.archive.gapRows.contains(member)) {
                    return false;
                }
                RankKey next = RankKey.of(score.get());
                if (!score.get().isOutside() && !last.held().isNothing() && next.compareTo(last) <= 0) {
                    return false;
                }
                last = next;
            }
            return true;
        }
    }

    @Message(value = 0x02D4, format = 5)
    record ScoresArchived(ArchiveScores cause) implements SeasonEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.past.move(row(state, cause.season), cause.members, moment.sequence());
        }
    }

    /** The part of a removal or a revocation that brings an archived score back to memory. */
    @Message(value = 0x0255, format = 5)
    record RestoreScore(long season, Player player) implements SeasonCommand {
        @Override
        public Optional<SeasonEvent> event(Leaderboards state) {
            SeasonArchive archive = state.past.archive;
            return archive.find(season)
                    .flatMap(state.past::boardOf)
                    .flatMap(board -> state.past
                            .archived(board, player)
                            .map(score -> new ScoreRestored(
                                    score, archive.gap(row(state, season), board.member(player), score), this)));
        }
    }

    @Message(value = 0x02D5, format = 5)
    record ScoreRestored(ArchivedScore score, Gaps.Gap gap, RestoreScore cause) implements SeasonEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.past.restore(row(state, cause.season), cause.player, score);
            state.past.archive.gapRows.put(gap);
        }
    }

    /** Divides the scores of a list from the place {@code from} on; see {@link Stage#DIVIDING}. */
    @Message(value = 0x0256, format = 5)
    record DivideScores(long season, int from) implements SeasonCommand {
        /** With the longest texts, their event still fits into a frame. */
        static final int COUNT = 250;

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            List<Gaps.Gap> gaps = state.drafts().committed().past.archive.gaps.between(season, from, from + COUNT);
            Optional<SeasonEvent> whole = gaps.isEmpty() ? Optional.empty() : event(state);
            if (whole.isEmpty()) {
                return SeasonCommand.super.decide(state, moment);
            }
            Set<Integer> places = gaps.stream().map(Gaps.Gap::place).collect(Collectors.toSet());
            List<ArchivedScore> scores = ((ScoresDivided) whole.get())
                    .scores.stream()
                            .filter(score -> !places.contains(score.place()))
                            .toList();
            return Outcome.preferring(
                    new ScoresAndGapsDivided(
                            scores, gaps.stream().map(Gaps.Gap::member).toList(), this),
                    whole.get());
        }

        @Override
        public Optional<SeasonEvent> event(Leaderboards state) {
            return find(state, season, Stage.DIVIDING)
                    .filter(row -> row.divided() == from)
                    .map(row -> new ScoresDivided(
                            RowNotFetchedException.readEach(
                                    IntStream.range(from, row.length())
                                            .limit(COUNT)
                                            .boxed()
                                            .toList(),
                                    place -> state.past.archive.at(row, place)),
                            this));
        }
    }

    /** A {@link ScoresDivided} without the entries of gaps, whose users a file may have lost. */
    @Message(value = 0x02F8, format = 6)
    record ScoresAndGapsDivided(List<ArchivedScore> scores, List<Id128> gaps, DivideScores cause)
            implements SeasonEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.past.divide(row(state, cause.season), scores, gaps, moment.sequence());
        }
    }

    @Message(value = 0x02D6, format = 5)
    record ScoresDivided(List<ArchivedScore> scores, DivideScores cause) implements SeasonEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            state.past.divide(row(state, cause.season), scores, List.of(), moment.sequence());
        }
    }

    /** Frees members of a deleted season, or copies of an archived one. Without members, it frees a deleted season. */
    @Message(value = 0x0257, format = 5)
    record ClearSeason(long season, List<Id128> members) implements SeasonCommand, FreesSpace {
        @Override
        public Optional<SeasonEvent> event(Leaderboards state) {
            SeasonArchive archive = state.past.archive;
            return archive.find(season)
                    .filter(row -> members.isEmpty()
                            ? row.stage() == Stage.DELETED
                            : members.stream()
                                    .anyMatch(one -> state.row(one).isPresent() || archive.gapRows.contains(one)))
                    .map(any -> new SeasonCleared(this));
        }
    }

    @Message(value = 0x02D7, format = 5)
    record SeasonCleared(ClearSeason cause) implements SeasonEvent {
        @Override
        public void evolve(Leaderboards state, Moment moment) {
            ArchivedSeason season = row(state, cause.season);
            cause.members.forEach(member -> state.past.clear(season, member));
            if (cause.members.isEmpty()) {
                state.past.free(cause.season, moment.sequence());
            }
        }
    }
}
