package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.score.Score;
import io.windlass.kernel.endpoint.ListTotals;
import io.windlass.kernel.endpoint.SearchText;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.server.systems.Features;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The search and the totals of lists, in one partition. */
class ListSearchTest {
    @ParameterizedTest
    @CsvSource({
        "gru, Maria Gruber, true",
        "ruber, Maria Gruber, false",
        "' maria g', Maria Gruber, true",
        "@example.org, ann@example.org, true",
        "2502, user2502, true",
        "502, user2502, false",
        "muller, Jörg Müller, true",
        "mary smith, Mary Ann Smith, true",
        "'Smith,  Mary', Mary Ann Smith, true",
        "mary jones, Mary Ann Smith, false",
        "lukasz odegard, Łukasz Ødegård, true",
        "o'brien, Sean O’Brien, true",
        "brien, Sean O’Brien, true",
        "abc, ＡＢＣ, true",
        "STRASS, Straße, true",
        "οδυσ, Οδυσσέας, true",
        "太郎, 山田太郎, true",
        ".*, Ann, false"
    })
    void aTextMatchesAtTheStartOfAWordInAnyCase(String sought, String text, boolean isMatch) {
        assertEquals(isMatch, new SearchText(sought).matches(text));
    }

    @Test
    void anEmptyListCountsNothing() {
        for (Feature<?> feature : Features.all()) {
            feature.endpoints().stream()
                    .filter(list -> list.fields().contains(ListTotals.FIELD))
                    .forEach(list -> has(
                            new CalledFeature<>(feature).call("GET " + list.path(), "only", "totals"), "'count':0"));
        }
    }

    @Test
    void totalsCountTheMatchesOfAllPages() {
        CalledFeature<?> boards = boards();
        IntStream.range(0, 250).forEach(i -> boards.call("POST /v1/leaderboards", "id", "cup-" + i));
        has(boards.call("GET /v1/leaderboards", "only", "totals"), "'totals':{'count':250}");
        has(boards.call("GET /v1/leaderboards", "only", "totals", "search", "1"), "'totals':{'count':111}");
    }

    @Test
    void aPlayerIsFoundOnceByNameAlsoWhenItsSeasonHasLeftMemory() {
        CalledFeature<?> boards = boards();
        String ann = "'players':[{'leaderboard':'cup','user':'p1','name':'Ann Lee'}]";
        boards.call("POST /v1/leaderboards", "id", "cup");
        boards.call("POST /v1/leaderboards/{id}/scores", "id", "cup", "user", "p1", "delta", 1L, "name", "Ann Lee");
        boards.call("POST /v1/leaderboards/{id}/scores", "id", "cup", "user", "p2", "delta", 1L);
        has(boards.call("GET /v1/players", "search", "lee"), ann);
        has(boards.call("GET /v1/players", "search", "p2"), "'user':'p2','name':null");
        boards.call("POST /v1/leaderboards/{id}/seasons/{season}/end", "id", "cup", "season", "1");
        for (int day = 0; day < 6; day++) {
            has(boards.call("GET /v1/players", "search", "lee"), ann);
            boards.pass(Duration.ofDays(1));
        }
        assertEquals(0, boards.live().tables().committed().rows(Score.ROWS).count());
        boards.live().age();
        has(boards.call("GET /v1/players", "search", "lee"), ann);
    }

    private static CalledFeature<?> boards() {
        Feature<?> feature = Features.all().stream()
                .filter(LeaderboardFeature.class::isInstance)
                .findFirst()
                .orElseThrow();
        return new CalledFeature<>(feature);
    }

    private static void has(String answer, String part) {
        assertTrue(answer.contains(part.replace('\'', '"')), answer);
    }
}
