package io.windlass.features.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.features.leaderboard.core.RemoveMembers;
import io.windlass.features.leaderboard.core.ReportScore;
import io.windlass.features.leaderboard.profile.Profile;
import io.windlass.features.leaderboard.score.Points;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.spi.ranks.SortedSets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;

/** Leaderboards stand like a list that is sorted anew for every question. */
class LeaderboardProperties {
    private static final int STEPS = 600;
    private static final int USERS = 60;

    /** More than two trees of so few users take. */
    private static final int MEMORY_MAX = 5_000;

    private final LiveRun<Leaderboards> live = new LiveRun<>(new LeaderboardFeature(SortedSets.NONE, 0));

    /** By user. */
    private final Map<String, Held> held = new HashMap<>();

    /** The model's record of a user. */
    private record Held(String user, Points points, int since) {
        private static final Comparator<Held> BEST_FIRST = Comparator.<Held>comparingLong(one -> one.points.first())
                .thenComparingLong(one -> one.points.second())
                .reversed()
                .thenComparingInt(Held::since);
    }

    @Seeds(30)
    void ranksAreThoseOfASortedList(long seed) {
        Random random = new Random(seed);
        Tie tie = List.of(Tie.values()).get(random.nextInt(Tie.values().length));
        Leaderboard.Rules rules = new Leaderboard.Rules(Operator.SET, tie, RankedBy.PARTITION);
        live.submit(new OpenLeaderboard(0, rules, 0, "chess", ""));
        int firstSubScore = random.nextInt(STEPS);
        for (int step = 0; step < STEPS; step++) {
            String user = "u" + random.nextInt(USERS);
            Points points = new Points(random.nextInt(12), step < firstSubScore ? 0 : random.nextInt(2));
            ScoreReport report = new ScoreReport(false, points.first(), Optional.of(points.second()));
            live.submit(new ReportScore(Player.of(0, "chess", user), report, false));
            Held before = held.get(user);
            if (before == null || !before.points.equals(points)) {
                held.put(user, new Held(user, points, step));
            }
            if (random.nextInt(4) == 0) {
                String gone = "u" + random.nextInt(USERS);
                live.submit(new RemoveMembers(0, "chess", List.of(Player.of(0, "chess", gone))));
                held.remove(gone);
            }
            if (random.nextInt(10) == 0) {
                live.pass(1);
            }
            if (random.nextInt(20) == 0) {
                live.commitAll();
                assertEquals(expected(tie), shown());
            }
        }
    }

    private List<Entry> expected(Tie tie) {
        List<Held> sorted = held.values().stream().sorted(Held.BEST_FIRST).toList();
        List<Entry> entries = new ArrayList<>();
        long rank = 0;
        for (int i = 0; i < sorted.size(); i++) {
            Held one = sorted.get(i);
            boolean isLevel = i > 0 && one.points.equals(sorted.get(i - 1).points);
            if (tie == Tie.FIRST || !isLevel) {
                rank = tie == Tie.DENSE ? rank + 1 : i + 1;
            }
            entries.add(new Entry(rank, one.user, one.points, Profile.NONE, 0));
        }
        return entries;
    }

    /** Each member asked for by itself, and all of them at once. */
    private List<Entry> shown() {
        AtomicReference<List<Entry>> all = new AtomicReference<>();
        live.ask((state, now) -> {
            Leaderboard leaderboard = state.leaderboard(1);
            long bytes = state.view().memoryBytes();
            assertTrue(bytes > held.size() * 8L && bytes < MEMORY_MAX, bytes + " bytes");
            all.set(state.view().read(leaderboard, 0, USERS));
            for (Entry entry : all.get()) {
                var member = leaderboard.member(Player.of(0, "chess", entry.user()));
                assertEquals(entry.rank(), state.view().rank(1, member).orElseThrow());
            }
            return new Finding.Found<>(Answer.done(out -> {}));
        });
        return all.get();
    }
}
