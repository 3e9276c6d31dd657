package io.windlass.server.chaos.year;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Customers score in monthly seasons and on a board of all time. One who leaves is erased from all of them. */
final class LeaderboardDepartment implements Department {
    /** This player stays all year, so that each past season keeps a score. */
    private static final String VETERAN = "veteran";

    private static final String ALL_TIME = "all-time";

    private final PatientClient api;
    private final WebhookDepartment webhooks;
    private final Random random;

    /** The scores of each season, by the end of the path that lists them. */
    private final Map<String, Map<String, Long>> standings = new HashMap<>();

    private int season = 1;

    LeaderboardDepartment(PatientClient api, WebhookDepartment webhooks, Random random) {
        this.api = api;
        this.webhooks = webhooks;
        this.random = random;
    }

    @Override
    public void open() {
        api.post("/v1/leaderboards", "{'id':'monthly','reset':'0 0 1 * *','time_zone':'Europe/Berlin'}");
        api.post("/v1/leaderboards", "{'id':'%s','partition':'hash'}", ALL_TIME);
    }

    @Override
    public void work(BusinessDay day) {
        if (day.number() > 0 && day.date().getMonth() != day.plus(-1).date().getMonth()) {
            webhooks.expect("leaderboard.season_ended", Integer.toString(season));
            season++;
            awaitSeason();
        }
        play(day, "monthly", season);
        play(day, ALL_TIME, 1);
        // FriendsDepartment sends the erasure.
        day.leaving().forEach(customer -> standings.values().forEach(scores -> scores.remove("u" + customer)));
    }

    @Override
    public void audit(BusinessDay day, Findings findings) {
        standings.forEach((path, owed) -> {
            Map<String, Long> found = new HashMap<>();
            long above = Long.MAX_VALUE;
            for (JsonNode entry : api.list("/v1/leaderboards/" + path, "entries")) {
                long score = entry.path("score").asLong();
                found.merge(entry.path("user").asText(), score, Long::sum);
                findings.check("ranks of " + path, score <= above, entry + " follows the score " + above);
                above = score;
            }
            findings.compare("scores of " + path, owed, found);
        });
    }

    /** A leader needs up to a second to notice that the clock has jumped. The audit finds a season that never began. */
    private void awaitSeason() {
        Await.atMost(
                PatientClient.PATIENCE,
                () -> api.read("/v1/leaderboards/monthly").json().path("season").asInt(),
                running -> running >= season);
    }

    private void play(BusinessDay day, String board, int itsSeason) {
        Map<String, Long> scores = standings.computeIfAbsent(board + "?season=" + itsSeason, path -> new HashMap<>());
        List<String> players = new ArrayList<>(List.of(VETERAN));
        day.present().forEach(customer -> players.add("u" + customer));
        List<String> batch = new ArrayList<>();
        for (String player : players) {
            long points = 1L + random.nextInt(100);
            scores.merge(player, points, Long::sum);
            batch.add("{'user':'%s','name':'Player %1$s','delta':%2$d,'event_id':'day-%3$d'}"
                    .formatted(player, points, day.number()));
        }
        api.post("/v1/leaderboards/" + board + "/scores/batch", "{'scores':%s}", batch);
    }
}
