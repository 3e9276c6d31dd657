package io.windlass.features.leaderboard.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.BoardAnswers;
import io.windlass.features.leaderboard.core.LeaderboardDocuments;
import io.windlass.features.leaderboard.core.LeaderboardView;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.spread.RankChange;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.Watcher;
import io.windlass.kernel.record.UserSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Notifies one client when the top ten change, a user's rank changes, that user is overtaken, or
 * the leaderboard is deleted or closed to its token. Used on the partition's loop.
 */
final class LeaderboardWatcher implements Watcher<Leaderboards> {
    private final Id128 leaderboard;
    private final Optional<Player> player;
    private final Supplier<Optional<UserSettings>> token;
    private Optional<Document> top = Optional.empty();
    private Optional<Entry> standing = Optional.empty();
    private long changes;

    /** The counts begin anew in another view, such as that of a child after a split. */
    private Optional<LeaderboardView> counted = Optional.empty();

    private long rises;

    /** The leaderboard as last seen; empty at first, and while it is deleted. */
    private Optional<Leaderboard> seen = Optional.empty();

    private boolean isFirst = true;

    /** Creates a watcher of the top ten and, if present, of the rank of {@code player}. */
    LeaderboardWatcher(Id128 leaderboard, Optional<Player> player, Supplier<Optional<UserSettings>> token) {
        this.token = token;
        this.leaderboard = leaderboard;
        this.player = player;
    }

    @Override
    public List<Document> news(Leaderboards committed) {
        Optional<Leaderboard> found = committed
                .find(leaderboard)
                .filter(row ->
                        row.rules().isRankedHere() && !BoardAnswers.isHidden(committed, leaderboard, token.get()));
        List<Document> news = new ArrayList<>();
        if (isFirst
                ? found.isEmpty()
                : seen.isPresent() && !found.map(Leaderboard::number).equals(seen.map(Leaderboard::number))) {
            news.add(LeaderboardDocuments.gone());
            standing = Optional.empty();
            top = Optional.empty();
        }
        isFirst = false;
        found.ifPresent(row -> look(committed.view(), row, news));
        seen = found;
        return news;
    }

    private void look(LeaderboardView view, Leaderboard row, List<Document> news) {
        if (counted.isEmpty() || !counted.get().equals(view)) {
            counted = Optional.of(view);
            changes = -1;
            rises = 0;
        }
        long now = view.changes(row);
        boolean isSameSeason = seen.isPresent() && seen.get().season() == row.season();
        if (now == changes && isSameSeason && seen.get().rules().equals(row.rules())) {
            return;
        }

        changes = now;
        Document newTop = view.top(row).message();
        if (!top.equals(Optional.of(newTop))) {
            top = Optional.of(newTop);
            news.add(newTop);
        }
        player.ifPresent(who -> look(view, row, who, isSameSeason, news));
    }

    private void look(LeaderboardView view, Leaderboard row, Player who, boolean isSameSeason, List<Document> news) {
        RankChange change = new RankChange(who.user(), standing, view.standing(row, row.member(who)));
        standing = change.now();
        change.tell(
                standing.filter(own -> isSameSeason && change.hasFallen())
                        .flatMap(own -> view.overtaker(
                                row,
                                own.points(),
                                view.place(row, row.member(who)).orElseThrow(),
                                rises)),
                news);
        rises = view.rises(row);
    }
}
