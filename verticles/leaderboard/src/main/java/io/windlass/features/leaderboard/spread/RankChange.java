package io.windlass.features.leaderboard.spread;

import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.util.List;
import java.util.Optional;

/** A watched user's entry at two consecutive looks. */
public record RankChange(String user, Optional<Entry> before, Optional<Entry> now) {
    /** Whether the rank is worse although the points are the same. */
    public boolean hasFallen() {
        return before.isPresent()
                && now.isPresent()
                && now.get().points().equals(before.get().points())
                && now.get().rank() > before.get().rank();
    }

    /** Adds the messages of this change to {@code news}. */
    public void tell(Optional<String> overtaker, List<Document> news) {
        if (!now.equals(before)) {
            news.add(this::writeRank);
        }
        overtaker.ifPresent(by -> news.add(out -> {
            out.text("op", "overtaken");
            out.text("by", by);
            out.number("rank", now.orElseThrow().rank());
        }));
    }

    private void writeRank(DocumentWriter out) {
        out.text("op", "rank");
        out.text("user", user);
        if (now.isPresent()) {
            out.number("rank", now.get().rank());
            Units.write(out, "score", now.get().points().first(), now.get().decimals());
            now.get().profile().write(out);
        } else {
            out.absent("rank");
            out.absent("score");
        }
    }
}
