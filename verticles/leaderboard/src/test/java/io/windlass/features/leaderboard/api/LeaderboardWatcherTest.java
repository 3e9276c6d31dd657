package io.windlass.features.leaderboard.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.board.Leaderboard.Rules;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.board.RankedBy;
import io.windlass.features.leaderboard.board.Tie;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.features.leaderboard.core.PutScores;
import io.windlass.features.leaderboard.core.RemoveMembers;
import io.windlass.features.leaderboard.core.ReportScore;
import io.windlass.features.leaderboard.score.ScoreReport;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A watcher of a leaderboard receives the changes of its player. */
class LeaderboardWatcherTest {
    private static final Player ME = Player.of(0, "chess", "me");

    private final LiveRun<Leaderboards> live = new LiveRun<>(new LeaderboardFeature());
    private final Watcher<Leaderboards> watcher =
            new LeaderboardWatcher(ME.leaderboardName(), Optional.of(ME), Optional::empty);

    @BeforeEach
    void open() {
        live.submit(new OpenLeaderboard(0, new Rules(Operator.SET, Tie.FIRST, RankedBy.PARTITION), 0, "chess", ""));
        for (int i = 0; i < 12; i++) {
            score("u" + i, 100 + i);
        }
        score("me", 50);
        score("low", 10);
        assertEquals(2, news().size());
    }

    @Test
    void nothingIsNewUntilSomethingChanges() {
        assertEquals(List.of(), news());
        score("other", 1);
        assertEquals(List.of(), news());
    }

    @Test
    void theTopIsToldWhenItChanges() {
        score("u3", 1_000);
        List<String> news = news();
        assertEquals(1, news.size());
        assertEquals("top u3", news.get(0));
    }

    @Test
    void whoeverComesFromBehindHasOvertaken() {
        score("low", 60);
        // who was ahead before, and is newer
        score("u3", 1_000);
        assertEquals(List.of("top u3", "rank 14", "overtaken low 14"), news());
        // when he is overtaken by someone who is behind again
        score("other", 70);
        score("other", 5);
        assertEquals(List.of(), news());
    }

    @Test
    void whoeverLosesScoreWasNotOvertaken() {
        score("me", 5);
        assertEquals(List.of("rank 14"), news());
        live.submit(new RemoveMembers(0, "chess", List.of(ME)));
        assertEquals(List.of("rank null"), news());
    }

    @Test
    void anOvertakerIsNamedAfterAPurgeHasMovedItsRow() {
        List<Player> many = IntStream.range(0, 2_000)
                .mapToObj(i -> Player.of(0, "chess", "m" + i))
                .toList();
        many.forEach(one -> score(one.user(), 1));
        score("late", 60);
        score("m1999", 70);
        live.submit(new RemoveMembers(0, "chess", many));
        live.commitAll();
        live.pass(1);

        assertEquals(List.of("rank 14", "overtaken late 14"), news());
    }

    private void score(String user, long score) {
        live.submit(
                new ReportScore(Player.of(0, "chess", user), new ScoreReport(false, score, Optional.empty()), false));
    }

    /** The kind of each message, and what matters of it. */
    private List<String> news() {
        live.commitAll();
        List<Document> news = new ArrayList<>();
        live.ask((rows, now) -> {
            news.addAll(watcher.news(rows));
            return new Finding.Found<>(Answer.done(out -> {}));
        });
        return news.stream()
                .map(message -> shortened(JsonText.of(Answer.done(message))))
                .toList();
    }

    private static String shortened(String message) {
        String kind = message.replaceAll("(?s).*\"op\":\"([a-z]+)\".*", "$1");
        return switch (kind) {
            case "top" -> "top " + message.replaceFirst("(?s).*?\"user\":\"(\\w+)\".*", "$1");
            case "rank" -> "rank " + message.replaceAll("(?s).*\"rank\":(\\w+).*", "$1");
            default -> message.replaceAll("(?s).*\"by\":\"(\\w+)\",\"rank\":(\\w+).*", "overtaken $1 $2");
        };
    }

    @Test
    void aDeletionIsToldOnceAndTheNextLeaderboardIsWatched() {
        news();
        live.submit(new BoardCommand.DeleteLeaderboard(0, "chess", 0));

        assertTrue(news().toString().contains("deleted"));
        assertEquals(List.of(), news());

        live.submit(new PutScores(0, 0, "chess", List.of(new PutScores.Entry(ME, 1))));
        assertEquals(List.of("top me", "rank 1"), news());
    }
}
