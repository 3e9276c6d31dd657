package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.kernel.answer.DocumentWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The number of members of a season, its ten best, and all who tie with the tenth. If they exceed a webhook, the
 * list ends with the first who does not fit.
 */
record Podium(int total, List<Winner> winners) {
    /** The room for winners in an announcement. */
    private static final int PODIUM_BYTES = 15_000;

    /** The most JSON of a winner without its texts. */
    private static final int WINNER_BYTES = 94;

    static final int COUNT = 10;
    static final int SIZE_MAX = PODIUM_BYTES / WINNER_BYTES + 1;

    static final Podium EMPTY = new Podium(0, List.of());

    static Podium of(int total, List<Entry> ranked) {
        List<Winner> winners = new ArrayList<>();
        int bytes = 0;
        for (Entry one : ranked) {
            if (bytes > PODIUM_BYTES || (winners.size() >= COUNT && one.rank() > winners.get(COUNT - 1).rank)) {
                break;
            }
            Winner winner = new Winner(
                    one.rank(), one.user(), one.points(), one.profile().name());
            winners.add(winner);
            bytes += winner.bytes();
        }
        return new Podium(total, winners);
    }

    boolean isTruncated() {
        return winners.stream().mapToInt(Winner::bytes).sum() > PODIUM_BYTES;
    }

    void show(DocumentWriter out, int decimals) {
        out.number("total", total);
        out.list(
                "winners",
                LeaderboardDocuments.entries(entries(decimals).subList(0, winners.size() - (isTruncated() ? 1 : 0))));
        out.flag("truncated", isTruncated());
    }

    List<Entry> entries(int decimals) {
        return winners.stream()
                .map(one -> new Entry(one.rank, one.user, one.points, new Profile(one.name, List.of()), decimals))
                .toList();
    }

    /** Joins two parts of a leaderboard with shared ranks. */
    Podium and(Podium other, boolean isAscending) {
        List<Entry> all = Stream.concat(entries(0).stream(), other.entries(0).stream())
                .map(one -> one.ranked(0))
                .distinct()
                .toList();
        return of(total + other.total, Entry.fromTheTop(all, isAscending));
    }

    /** An entry without its metadata, which might not fit into a webhook. */
    record Winner(long rank, String user, Points points, String name) {
        int bytes() {
            return WINNER_BYTES + 2 * (user + name).getBytes(StandardCharsets.UTF_8).length;
        }
    }
}
