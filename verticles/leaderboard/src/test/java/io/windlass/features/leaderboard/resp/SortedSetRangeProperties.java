package io.windlass.features.leaderboard.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Ranges of sorted sets are those of a plain list, whatever numbers a client names. */
class SortedSetRangeProperties {
    private static final Pattern MEMBER = Pattern.compile("\"member\":\"u(\\d+)\"");

    private static final Pattern USER = Pattern.compile("\"user\":\"u(\\d+)\"");

    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final LiveRun<Leaderboards> live = new LiveRun<>(feature);
    private int size;

    @Seeds(40)
    void rangesAreThoseOfAList(long seed) {
        // given the members u0, u1, u2 and so on, whose scores are their numbers
        Random random = new Random(seed);
        size = random.nextInt(5);
        IntStream.range(0, size).forEach(member -> send("ZADD b " + member + " u" + member));
        for (int step = 0; step < 300; step++) {
            long start = number(random);
            long stop = number(random);
            long offset = number(random);
            long count = number(random);
            String limit = " LIMIT " + offset + " " + count;
            // when a client asks, then it gets what the list has
            assertRange(places(start, stop), "ZRANGE b " + start + " " + stop);
            assertRange(fromTheTop(places(start, stop)), "ZREVRANGE b " + start + " " + stop);
            assertRange(
                    limited(scores(start, stop), offset, count), "ZRANGE b " + start + " " + stop + " BYSCORE" + limit);
            assertRange(fromTheTop(places(start, stop)), "ZRANGE b " + start + " " + stop + " REV");
            assertRange(reversed(scores(start, stop)), "ZRANGE b " + stop + " " + start + " BYSCORE REV");
            List<Long> inside = scores(start, stop).stream()
                    .filter(one -> one != start && one != stop)
                    .toList();
            assertRange(inside, "ZRANGE b (" + start + " (" + stop + " BYSCORE");
            assertEquals("DONE {\"count\":" + inside.size() + "}", send("ZCOUNT b (" + start + " (" + stop));
        }
    }

    @Test
    void pagesAndNeighboursAreThoseOfAList() {
        // given the members u0, u1, u2, the highest score first
        size = 3;
        IntStream.range(0, size).forEach(member -> send("ZADD b " + -member + " u" + member));
        CalledFeature<Leaderboards> http = new CalledFeature<>(feature, live);
        String board = "GET /v1/leaderboards/{id}";
        // when a client names the greatest numbers that the fields take, then nothing overflows
        assertEquals(List.of(0L, 1L, 2L), users(http.call(board, "id", "b", "limit", "1000")));
        assertEquals(List.of(), users(http.call(board, "id", "b", "limit", "1000", "cursor", "2147483647")));
        assertEquals(
                List.of(0L, 1L, 2L),
                users(http.call(board + "/users/{user}/around", "id", "b", "user", "u1", "n", "500")));
        assertEquals(
                List.of(0L, 1L, 2L, 0L, 1L, 2L),
                users(http.call(board + "/view", "id", "b", "user", "u2", "top", "1000", "around", "500")));
        assertEquals(List.of(0L, 1L, 2L), numbers(MEMBER, send("ZAROUND b u1 500")));
    }

    @Seeds(10)
    void pagesHaveEachMemberOfOneZaddOnceWhileOtherRowsArePurged(long seed) {
        Random random = new Random(seed);
        List<Long> tied = LongStream.range(0, 30).boxed().toList();
        String members = tied.stream().map(one -> " 7 u" + one).collect(Collectors.joining());
        send("ZADD other" + members);
        send("ZADD b" + members);
        CalledFeature<Leaderboards> http = new CalledFeature<>(feature, live);
        String board = "GET /v1/leaderboards/{id}";
        Pattern next = Pattern.compile("\"next_cursor\":\"(\\d+)\"");

        String page = http.call(board, "id", "b", "limit", "2");
        List<Long> walked = new ArrayList<>(users(page));
        for (Matcher cursor = next.matcher(page); cursor.find(); cursor = next.matcher(page)) {
            send("ZREM other u" + random.nextInt(tied.size()));
            purge();
            live.commitAll();
            page = http.call(board, "id", "b", "limit", "" + (1 + random.nextInt(4)), "cursor", cursor.group(1));
            walked.addAll(users(page));
        }

        assertEquals(tied, walked);
    }

    private void purge() {
        List<Command<Leaderboards>> due = new ArrayList<>();
        Question<Leaderboards> tombstones = (state, now) -> {
            due.addAll(state.tombstones().due(0));
            return new Finding.Found<>(Answer.done());
        };
        live.ask(tombstones);
        due.forEach(live::submit);
    }

    private static List<Long> users(String answer) {
        return numbers(USER, answer);
    }

    private static List<Long> numbers(Pattern pattern, String answer) {
        return pattern.matcher(answer)
                .results()
                .map(found -> Long.valueOf(found.group(1)))
                .toList();
    }

    /** The members from one index to another, as the documentation of Redis describes them. */
    private List<Long> places(long start, long stop) {
        long first = start < 0 ? Math.max(0, size + start) : start;
        long last = stop < 0 ? size + stop : Math.min(stop, size - 1L);
        return first > last
                ? List.of()
                : LongStream.rangeClosed(first, last).boxed().toList();
    }

    private List<Long> scores(long least, long most) {
        return LongStream.range(0, size)
                .filter(score -> score >= least && score <= most)
                .boxed()
                .toList();
    }

    private static List<Long> limited(List<Long> members, long offset, long count) {
        return offset < 0
                ? List.of()
                : members.stream()
                        .skip(offset)
                        .limit(count < 0 ? Long.MAX_VALUE : count)
                        .toList();
    }

    /** The members at these places if the highest score is at 0. */
    private List<Long> fromTheTop(List<Long> places) {
        return places.stream().map(place -> size - 1 - place).toList();
    }

    private static List<Long> reversed(List<Long> members) {
        List<Long> down = new ArrayList<>(members);
        Collections.reverse(down);
        return down;
    }

    private void assertRange(List<Long> expected, String command) {
        assertEquals(expected, numbers(MEMBER, send(command)), () -> command + " of " + size);
    }

    private long number(Random random) {
        return switch (random.nextInt(8)) {
            case 0 -> Long.MIN_VALUE + random.nextInt(2);
            case 1 -> Long.MAX_VALUE - random.nextInt(2);
            case 2 -> random.nextBoolean() ? Integer.MIN_VALUE : Integer.MAX_VALUE;
            default -> random.nextInt(16) - 8;
        };
    }

    private String send(String line) {
        List<String> words = List.of(line.split(" "));
        RespCommand<Leaderboards> command = feature.respCommands().stream()
                .filter(one -> one.name().equals(words.get(0)))
                .findFirst()
                .orElseThrow();
        Read<Verb.Demand<Leaderboards>> read = command.reader().read(0, words.subList(1, words.size()));
        Verb.Demand<Leaderboards> demand = ((Read.Good<Verb.Demand<Leaderboards>>) read).value();
        String answer = JsonText.of(live.serve(demand));
        live.commitAll();
        return answer;
    }
}
