package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.archive.FreedRows;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.score.Held;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.Optional;

/**
 * Builds response bodies. Values are copied from the rows first, so writing a body reads no state.
 */
public final class LeaderboardDocuments {
    private static final long PERCENT = 100;

    private LeaderboardDocuments() {}

    /** The notice that drops the season with this ordinal in external consumers. */
    static Notice deleted(BoardCommand deletion, FreedRows.BoardName board, int season) {
        RankedBy by = board.hashesWholeIds() ? RankedBy.WHOLE_IDS : RankedBy.ALL_PARTITIONS;
        return deleted(
                deletion.tenant(), deletion.id(), season, deletion.spread() == 0 ? Optional.empty() : Optional.of(by));
    }

    public static Notice deleted(int tenant, String id, int season, Optional<Notice.MemberRouting> routing) {
        Document data = out -> {
            out.text("leaderboard", id);
            out.number("season", season);
            out.flag("deleted", true);
        };
        return new Notice(tenant, id + "/", data, Optional.of(Notice.Score.drop(set(id, season), routing)));
    }

    public static void points(DocumentWriter out, String user, Points points, int decimals) {
        out.text("user", user);
        Units.write(out, "score", points.first(), decimals);
        out.number("subscore", points.second());
    }

    /** Writes the score of a user, or nulls if there is none. */
    public static void held(DocumentWriter out, String user, Held held, int decimals) {
        if (held.isNothing()) {
            out.text("user", user);
            out.absent("score");
            out.absent("subscore");
        } else {
            points(out, user, held.points(), decimals);
        }
    }

    static Document entry(Entry entry) {
        return out -> {
            out.number("rank", entry.rank());
            points(out, entry.user(), entry.points(), entry.decimals());
            entry.profile().write(out);
        };
    }

    /** The answer to a reported score: the user's current score and the log position. */
    public record Reported(String user, Points points, int decimals, Moment moment, boolean hasReplacedTotal)
            implements Document {
        /** Unwraps a response that may be {@link Ranked}. */
        public static Reported of(Document told) {
            return (Reported) (told instanceof Ranked ranked ? ranked.unranked : told);
        }

        @Override
        public void write(DocumentWriter out) {
            LeaderboardDocuments.points(out, user, points, decimals);
            out.text("position", moment.position());
            if (hasReplacedTotal) {
                out.text("warning", "score has replaced the total of this leaderboard: send delta to change it");
            }
        }
    }

    /** Adds the rank to a response about a user. */
    record Ranked(Document unranked, long rank) implements Document {
        @Override
        public void write(DocumentWriter out) {
            unranked.write(out);
            out.number("rank", rank);
        }
    }

    /** Returns the name of the season's sorted set in an external engine. */
    public static String set(String leaderboard, int ordinal) {
        return leaderboard + ":" + ordinal;
    }

    /**
     * Builds the notice for external consumers; empty {@code points} mean the score was removed.
     */
    public static Notice notice(Player player, int ordinal, Optional<Points> points, int decimals) {
        String leaderboard = player.leaderboard();
        return new Notice(
                player.tenant(),
                leaderboard + "/" + player.user(),
                out -> {
                    out.text("leaderboard", leaderboard);
                    out.number("season", ordinal);
                    held(out, player.user(), points.map(has -> new Held(has, 1)).orElse(Held.NOTHING), decimals);
                },
                Optional.of(new Notice.Score(
                        set(leaderboard, ordinal),
                        player.user(),
                        points.map(Points::first),
                        decimals,
                        Optional.empty())));
    }

    /**
     * A page of members, best first.
     *
     * @param next the cursor of the next page
     */
    public static Document page(Header header, List<Entry> entries, Optional<String> next) {
        return out -> {
            header.write(out);
            out.list("entries", entries(entries));
            Pages.write(out, next);
        };
    }

    /** The top entries and the entries around a user. */
    public static Document view(Header header, List<Entry> top, List<Entry> around) {
        return out -> {
            header.write(out);
            out.list("top", entries(top));
            out.list("around", entries(around));
        };
    }

    /**
     * A user's entry with its percentile.
     *
     * @param place the user's zero-based index
     * @param total the number of members
     */
    public static Document standing(Entry entry, long place, int total) {
        long behind = total - 1L - place;
        return out -> {
            entry(entry).write(out);
            out.number("percentile", total == 1 ? PERCENT : PERCENT * behind / (total - 1));
        };
    }

    /**
     * The fields that precede a list of entries.
     *
     * @param id the id of the leaderboard
     * @param season the ordinal of the season, from 1
     * @param total the number of members
     */
    public record Header(String id, int season, int total) implements Document {
        /** Returns the header for the members of one partition. */
        public static Header of(Leaderboards state, Leaderboard leaderboard) {
            return new Header(
                    state.idOf(leaderboard),
                    state.season(leaderboard.season()).ordinal(),
                    state.standings(leaderboard).size(leaderboard));
        }

        /** Adds the member count of another partition. */
        public Header and(Header other) {
            return new Header(id, season, total + other.total);
        }

        @Override
        public void write(DocumentWriter out) {
            out.text("id", id);
            out.number("season", season);
            out.number("total", total);
        }
    }

    /** The message that sends the top entries to watchers. */
    public static Document top(List<Entry> entries) {
        List<Document> members = entries(entries);
        return out -> {
            out.text("op", "top");
            out.list("entries", members);
        };
    }

    public static Document list(List<Entry> entries) {
        return out -> out.list("entries", entries(entries));
    }

    static List<Document> entries(List<Entry> entries) {
        return entries.stream().map(LeaderboardDocuments::entry).toList();
    }

    /** A page of events; {@code isTruncated} if the log no longer has the older ones. */
    public static Document trail(List<Document> entries, Optional<String> next, boolean isTruncated) {
        return out -> {
            out.list("entries", entries);
            Pages.write(out, next);
            out.flag("truncated", isTruncated);
        };
    }

    /** The message for watchers of a leaderboard that is gone. */
    public static Document gone() {
        return out -> out.text("op", "deleted");
    }
}
