package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.LeaderboardView;
import io.windlass.features.leaderboard.core.LeaderboardView.Standing;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Notifies one client when the top ten change, a user's rank changes, that user is overtaken, or
 * the leaderboard is deleted. Used on the partition's loop.
 */
final class LeaderboardWatcher implements Watcher<Leaderboards> {
    private final Id128 leaderboard;
    private final Optional<Player> player;
    private Optional<Document> top = Optional.empty();
    private Optional<Standing> standing = Optional.empty();
    private long changes;

    /** The leaderboard as last seen; empty at first, and while it is deleted. */
    private Optional<Leaderboard> seen = Optional.empty();

    private boolean isFirst = true;

    /** Creates a watcher of the top ten and, if present, of the rank of {@code player}. */
    LeaderboardWatcher(Id128 leaderboard, Optional<Player> player) {
        this.leaderboard = leaderboard;
        this.player = player;
    }

    @Override
    public List<Document> news(Leaderboards committed) {
        Optional<Leaderboard> found =
                committed.find(leaderboard).filter(row -> row.rules().isRankedHere());
        List<Document> news = new ArrayList<>();
        if (isFirst
                ? found.isEmpty()
                : seen.isPresent() && !found.map(Leaderboard::number).equals(seen.map(Leaderboard::number))) {
            news.add(out -> out.text("op", "deleted"));
            top = Optional.empty();
        }
        isFirst = false;
        found.ifPresent(row -> look(committed.view(), row, news));
        seen = found;
        return news;
    }

    private void look(LeaderboardView view, Leaderboard row, List<Document> news) {
        long now = view.changes(row);
        boolean isSameSeason = seen.isPresent() && seen.get().season() == row.season();
        if (now == changes && isSameSeason && seen.get().rules().equals(row.rules())) {
            return;
        }
        // A new season must not be reported as being overtaken.
        standing = isSameSeason ? standing : Optional.empty();
        changes = now;
        Document newTop = view.top(row).message();
        if (!top.equals(Optional.of(newTop))) {
            top = Optional.of(newTop);
            news.add(newTop);
        }
        player.ifPresent(who -> look(view, row, who, news));
    }

    private void look(LeaderboardView view, Leaderboard row, Player who, List<Document> news) {
        Optional<Standing> before = standing;
        standing = view.standing(row, row.member(who));
        boolean isSame = before.map(Standing::rank).equals(standing.map(Standing::rank))
                && before.map(Standing::points).equals(standing.map(Standing::points))
                && before.map(Standing::profile).equals(standing.map(Standing::profile));
        if (isSame) {
            return;
        }
        news.add(rank(who.user(), standing));
        boolean hasFallen = before.isPresent()
                && standing.isPresent()
                && standing.get().points().equals(before.get().points())
                && standing.get().rank() > before.get().rank();
        if (hasFallen) {
            long rank = standing.get().rank();
            view.overtaker(row, row.member(who), before.get()).ifPresent(by -> news.add(overtaken(by, rank)));
        }
    }

    private static Document rank(String user, Optional<Standing> standing) {
        return out -> {
            out.text("op", "rank");
            out.text("user", user);
            if (standing.isPresent()) {
                out.number("rank", standing.get().rank());
                out.number("score", standing.get().points().first());
                standing.get().profile().write(out);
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
