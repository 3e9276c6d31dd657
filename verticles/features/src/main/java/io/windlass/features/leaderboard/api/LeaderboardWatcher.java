package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.core.Leaderboard;
import io.windlass.features.leaderboard.core.LeaderboardView;
import io.windlass.features.leaderboard.core.LeaderboardView.Standing;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Player;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Notifies one client when the top ten change, a user's rank changes, or that user is overtaken.
 * Used on the partition's loop.
 */
final class LeaderboardWatcher implements Watcher<Leaderboards> {
    private final Id128 leaderboard;
    private final Optional<Player> player;
    private Optional<Document> top = Optional.empty();
    private Optional<Standing> standing = Optional.empty();
    private long changes;
    private long season;

    /** Creates a watcher of the top ten and, if present, of the rank of {@code player}. */
    LeaderboardWatcher(Id128 leaderboard, Optional<Player> player) {
        this.leaderboard = leaderboard;
        this.player = player;
    }

    @Override
    public List<Document> news(Leaderboards committed) {
        Leaderboard row = committed.find(leaderboard).orElseThrow();
        LeaderboardView view = committed.view();
        long now = view.changes(row);
        if (now == changes && row.season() == season) {
            return List.of();
        }
        // A new season must not be reported as being overtaken.
        standing = row.season() == season ? standing : Optional.empty();
        changes = now;
        season = row.season();
        List<Document> news = new ArrayList<>();
        Document newTop = view.top(row).message();
        if (!top.equals(Optional.of(newTop))) {
            top = Optional.of(newTop);
            news.add(newTop);
        }
        player.ifPresent(who -> look(view, row, who, news));
        return news;
    }

    private void look(LeaderboardView view, Leaderboard row, Player who, List<Document> news) {
        Optional<Standing> before = standing;
        standing = view.standing(row, row.member(who));
        boolean isSame =
                before.map(Standing::rank).equals(standing.map(Standing::rank))
                        && before.map(Standing::points).equals(standing.map(Standing::points));
        if (isSame) {
            return;
        }
        news.add(rank(who.user(), standing));
        boolean hasFallen =
                before.isPresent()
                        && standing.isPresent()
                        && standing.get().points().equals(before.get().points())
                        && standing.get().rank() > before.get().rank();
        if (hasFallen) {
            long rank = standing.get().rank();
            view.overtaker(row, row.member(who), before.get())
                    .ifPresent(by -> news.add(overtaken(by, rank)));
        }
    }

    private static Document rank(String user, Optional<Standing> standing) {
        return out -> {
            out.text("op", "rank");
            out.text("user", user);
            if (standing.isPresent()) {
                out.number("rank", standing.get().rank());
                out.number("score", standing.get().points().first());
            } else {
                out.absent("rank");
                out.absent("score");
            }
        };
    }

    private static Document overtaken(String by, long rank) {
        return out -> {
            out.text("op", "overtaken");
            out.text("by", by);
            out.number("rank", rank);
        };
    }
}
