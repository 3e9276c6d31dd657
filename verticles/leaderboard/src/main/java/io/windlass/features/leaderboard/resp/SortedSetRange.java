package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.protocol.RespCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * A contiguous range of members, as selected by {@code ZRANGE}.
 *
 * @param places computes the index range
 * @param isHighestFirst whether indexes and results are in descending score order
 * @param offset the number of members to skip; as in Redis, a negative offset selects nothing
 * @param count the maximum number of members to return; negative for all
 * @param hasScores whether the reply includes scores
 */
record SortedSetRange(
        Function<Members, Places> places, boolean isHighestFirst, long offset, long count, boolean hasScores) {
    private static final int COUNT_MAX = 100_000;

    /**
     * A range of zero-based indexes.
     *
     * @param from the start, inclusive
     * @param end the end, exclusive
     */
    record Places(int from, int end) {
        /**
         * The range from {@code start} to {@code stop} inclusive; negative indexes count from the
         * end.
         */
        static Places of(long start, long stop, int size) {
            long from = start < 0 ? size + start : start;
            long end = (stop < 0 ? size + stop : Math.min(stop, size)) + 1;
            return new Places(within(from, size), within(end, size));
        }

        private static int within(long place, int size) {
            return (int) Math.max(0, Math.min(place, size));
        }

        int length() {
            return Math.max(0, end - from);
        }

        Places limited(long offset, long count) {
            int first = from + (offset < 0 ? length() : (int) Math.min(offset, length()));
            int left = length() - (first - from);
            return new Places(first, first + (count < 0 ? left : (int) Math.min(count, left)));
        }
    }

    /** The range from {@code start} to {@code stop}, highest first, without a limit. */
    static SortedSetRange ofHighest(long start, long stop, boolean hasScores) {
        return new SortedSetRange(members -> Places.of(start, stop, members.size()), true, 0, -1, hasScores);
    }

    /** Reads the arguments after the key of {@code ZRANGE}; options come in any order. */
    static SortedSetRange read(RedisArguments words) {
        boolean isReversed = words.has("REV");
        boolean isByScore = words.has("BYSCORE");
        if (words.has("LIMIT") && !isByScore) {
            words.refuse("syntax error, LIMIT is only supported in combination with either BYSCORE or" + " BYLEX");
        }
        return limited(words, isByScore ? byScore(words, isReversed) : byPlace(words), isReversed);
    }

    /** Reads the arguments after the key of {@code ZRANGEBYSCORE} and its reverse. */
    static SortedSetRange readScores(RedisArguments words, boolean isHighestFirst) {
        return limited(words, byScore(words, isHighestFirst), isHighestFirst);
    }

    private static SortedSetRange limited(
            RedisArguments words, Function<Members, Places> places, boolean isHighestFirst) {
        long offset = 0;
        long count = -1;
        boolean hasScores = false;
        boolean isOption = true;
        while (isOption) {
            if (words.take("LIMIT")) {
                offset = words.number("offset");
                count = words.number("count");
            } else if (words.take("WITHSCORES")) {
                hasScores = true;
            } else {
                isOption = words.take("BYSCORE") || words.take("REV");
            }
        }
        return new SortedSetRange(places, isHighestFirst, offset, count, hasScores);
    }

    private static Function<Members, Places> byPlace(RedisArguments words) {
        long start = words.number("start");
        long stop = words.number("stop");
        return members -> Places.of(start, stop, members.size());
    }

    private static Function<Members, Places> byScore(RedisArguments words, boolean isHighestFirst) {
        ScoreBound start = words.bound("start");
        ScoreBound stop = words.bound("stop");
        return members -> isHighestFirst
                ? new Places(start.above(members), stop.from(members))
                : new Places(members.size() - start.from(members), members.size() - stop.above(members));
    }

    /** The members as an array. */
    Answer answer(Members members) {
        Places found = places.apply(members).limited(offset, count);
        int length = found.length();
        if (length > COUNT_MAX) {
            return new Malformed(RedisArguments.INVALID_ARGUMENT, "", "a range has at most " + COUNT_MAX + " members");
        }
        if (length == 0) {
            return answer(List.of(), hasScores);
        }
        if (isHighestFirst) {
            return answer(members.read(found.from(), length), hasScores);
        }
        List<Entry> lowestFirst = new ArrayList<>(members.read(members.size() - found.end(), length));
        Collections.reverse(lowestFirst);
        return answer(lowestFirst, hasScores);
    }

    /** Replies with {@code entries} as an array, including scores if {@code hasScores}. */
    static Answer answer(List<Entry> entries, boolean hasScores) {
        List<Document> members = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            members.add(member(entry, hasScores));
        }
        return Answer.done(out -> out.list("members", members));
    }

    static Document member(Entry entry, boolean hasScore) {
        return out -> {
            out.text("member", entry.user());
            if (hasScore) {
                Units.write(out, RespCommand.SCORE, entry.points().first(), entry.decimals());
            }
        };
    }
}
