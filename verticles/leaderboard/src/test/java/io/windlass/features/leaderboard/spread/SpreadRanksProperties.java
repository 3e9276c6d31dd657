package io.windlass.features.leaderboard.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.Copies;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.field.Read;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A leaderboard in three partitions has the ranks of one list of all members. */
class SpreadRanksProperties {
    private static final String BOARD = "/v1/leaderboards/{id}";
    private static final Pattern ENTRY =
            Pattern.compile("\"rank\":(\\d+),\"user\":\"(\\w+)\",\"score\":(-?\\d+),\"subscore\":(\\d)");
    private static final int USERS = 40;

    private final CalledGroup<Leaderboards> group =
            CalledGroup.of(new LeaderboardFeature(), 3).withSpreadPlans();
    private final Copies copies = new Copies(group);
    private final Map<String, Long> scores = new TreeMap<>();

    /** 1 if the highest score wins, else -1. */
    private int sign;

    /** A member as answers show it; the lowest bit of its score is the sub-score. */
    private record Shown(long rank, String user, long score) {}

    @Seeds(12)
    void ranksAreThoseOfOneList(long seed) {
        Random random = new Random(seed);
        for (String order : List.of("desc", "asc")) {
            sign = order.equals("desc") ? 1 : -1;
            for (List<Long> ranges : List.of(List.<Long>of(), List.of(2L, 4L), List.of(1L, 2L, 3L, 5L))) {
                call(
                        "POST /v1/leaderboards",
                        "id",
                        "chess",
                        "partition",
                        ranges.isEmpty() ? "hash" : "range",
                        "ranges",
                        ranges,
                        "order",
                        order);
                play(random, ranges.isEmpty());
                call("DELETE " + BOARD, "id", "chess");
                scores.clear();
            }
        }
    }

    @Seeds(4)
    void aLonePlayerLeadsWhileTheScoreChangesBetweenAllReadsOfPartitions(long seed) {
        Random random = new Random(seed);
        call("POST /v1/leaderboards", "id", "chess", "partition", "range", "ranges", List.of(2L, 4L));
        Runnable move = () -> {
            call("POST " + BOARD + "/scores", "id", "chess", "user", "ann", "score", random.nextLong(6));
            copies.carry();
        };
        for (int round = 0; round < 10; round++) {
            for (String path : List.of("", "/users/{user}", "/users/{user}/around")) {
                var step = begin(path);
                while (step instanceof Plan.Pending) {
                    move.run();
                    step = Plans.next(step, group);
                }
                assertEquals(
                        List.of(1L),
                        shown(JsonText.of(step.answer())).stream()
                                .map(Shown::rank)
                                .toList(),
                        path);
            }
        }
    }

    private Plan.Step<Leaderboards, Answer> begin(String path) {
        Endpoint<Leaderboards> endpoint = group.feature().endpoints().stream()
                .filter(one -> one.method() == Endpoint.Method.GET && one.path().equals(BOARD + path))
                .findFirst()
                .orElseThrow();
        Map<String, Object> fields = path.isEmpty() ? Map.of("id", "chess") : Map.of("id", "chess", "user", "ann");
        var first = group.partitions().get(0);
        var request = ReadRequest.of(ReadRequest.read(0, first.shared(), endpoint.fields(), fields), first);
        var read = ((Verb.Ask<Leaderboards>) endpoint.verb()).reader().read(request);
        return ((Read.Good<? extends Verb.Asking<Leaderboards>>) read).value().begin(3);
    }

    private void play(Random random, boolean isHashed) {
        for (int step = 0; step < 150; step++) {
            String user = "u" + random.nextInt(USERS);
            long score = random.nextInt(12);
            String answer = call(
                    "POST " + BOARD + "/scores",
                    "id",
                    "chess",
                    "user",
                    user,
                    "score",
                    score / 2,
                    "subscore",
                    score % 2);
            scores.put(user, score);
            assertTrue(!isHashed || answer.contains("\"rank\":" + rank(score) + "}"), answer);
            if (random.nextInt(10) == 0) {
                check(user, random.nextInt(6));
            }
        }
    }

    /** Members with equal scores may stand in any order, the same in every answer. */
    private void check(String user, int each) {
        copies.carry();
        String page = call("GET " + BOARD, "id", "chess", "limit", "7");
        assertTrue(page.contains("\"total\":" + scores.size() + ","), page);
        List<Shown> all = shown(page);
        while (!page.contains("null")) {
            page = call("GET " + BOARD, "id", "chess", "limit", "7", "cursor", page.replaceAll(".*\"(\\d+)\".*", "$1"));
            all.addAll(shown(page));
        }
        assertEquals(scores.size(), all.size());
        for (int i = 0; i < all.size(); i++) {
            Shown one = all.get(i);
            assertEquals(scores.get(one.user()), one.score());
            assertEquals(rank(one.score()), one.rank(), one.user());
            assertTrue(i == 0 || sign * all.get(i - 1).score() >= sign * one.score(), all::toString);
        }
        int place = all.stream().map(Shown::user).toList().indexOf(user);
        List<Shown> near = all.subList(Math.max(0, place - each), Math.min(all.size(), place + each + 1));
        Object[] who = {"id", "chess", "user", user};
        assertEquals(near, shown(call("GET " + BOARD + "/users/{user}/around", with(who, "n", "" + each))));
        assertEquals(List.of(all.get(place)), shown(call("GET " + BOARD + "/users/{user}", who)));
        List<Shown> view = new ArrayList<>(all.subList(0, Math.min(3, all.size())));
        view.addAll(near);
        assertEquals(view, shown(call("GET " + BOARD + "/view", with(who, "top", "3", "around", "" + each))));
        List<String> friends = scores.keySet().stream().limit(5).toList();
        List<Shown> among = shown(call("POST " + BOARD + "/members", "id", "chess", "users", friends));
        assertEquals(
                friends.stream()
                        .map(scores::get)
                        .sorted(Comparator.comparingLong(score -> -sign * score))
                        .toList(),
                among.stream().map(Shown::score).toList());
        assertEquals(1, among.get(0).rank());
    }

    private long rank(long score) {
        return 1
                + scores.values().stream()
                        .filter(other -> sign * other > sign * score)
                        .count();
    }

    private String call(String words, Object... fields) {
        return JsonText.of(group.call(words, fields));
    }

    private static Object[] with(Object[] some, String... more) {
        List<Object> all = new ArrayList<>(List.of(some));
        all.addAll(List.of(more));
        return all.toArray();
    }

    private static List<Shown> shown(String answer) {
        List<Shown> entries = new ArrayList<>();
        Matcher found = ENTRY.matcher(answer);
        while (found.find()) {
            entries.add(new Shown(
                    Long.parseLong(found.group(1)),
                    found.group(2),
                    2 * Long.parseLong(found.group(3)) + Long.parseLong(found.group(4))));
        }
        return entries;
    }
}
