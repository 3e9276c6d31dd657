package io.windlass.features.leaderboard.resp;

import io.windlass.base.wire.Decimals;
import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.features.leaderboard.score.Units;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The Redis sorted-set commands that read leaderboards, plus the extension {@code ZAROUND}, which
 * returns a member and its neighbours, highest first.
 */
final class SortedSetQuestions {
    private static final int SIDE_MAX = 500;

    static final List<RespCommand<Leaderboards>> ALL = List.of(
            ask("ZSCORE", "key member", "chess u1", SortedSetQuestions::score),
            ask("ZMSCORE", "key member [member ...]", "chess u1 u9", SortedSetQuestions::scores),
            ask("ZRANK", "key member [WITHSCORE]", "chess u1", (words, leaderboard) -> rank(words, leaderboard, false)),
            ask(
                    "ZREVRANK",
                    "key member [WITHSCORE]",
                    "chess u2 WITHSCORE",
                    (words, leaderboard) -> rank(words, leaderboard, true)),
            ask("ZCARD", "key", "chess", (words, key) -> SortedSetQuestions::size),
            ask("ZCOUNT", "key min max", "chess (3 +inf", SortedSetQuestions::count),
            ask(
                    "ZRANGE",
                    "key start stop [BYSCORE] [REV] [LIMIT offset count] [WITHSCORES]",
                    "chess 100 -inf BYSCORE REV LIMIT 0 2 WITHSCORES",
                    (words, key) -> SortedSetRange.read(words)::answer),
            ask("ZREVRANGE", "key start stop [WITHSCORES]", "chess 0 9 WITHSCORES", SortedSetQuestions::highest),
            ask(
                    "ZRANGEBYSCORE",
                    "key min max [WITHSCORES] [LIMIT offset count]",
                    "chess (3 1e+3 WITHSCORES LIMIT 0 2",
                    (words, key) -> SortedSetRange.readScores(words, false)::answer),
            ask(
                    "ZREVRANGEBYSCORE",
                    "key max min [WITHSCORES] [LIMIT offset count]",
                    "chess +inf 3.5",
                    (words, key) -> SortedSetRange.readScores(words, true)::answer),
            ask("ZSCAN", "key " + ScanOptions.USAGE, "chess 0 MATCH u*", SortedSetQuestions::scan),
            ask("ZAROUND", "key member count [WITHSCORES]", "chess u1 4", SortedSetQuestions::around));

    private SortedSetQuestions() {}

    /** Parses the arguments after the key and returns the function that computes the reply. */
    interface Reader {
        Function<Members, Answer> read(RedisArguments words, Id128 leaderboard);
    }

    /** A command that reads the leaderboard of its first argument. */
    private static RespCommand<Leaderboards> ask(String name, String usage, String example, Reader reader) {
        return KeyQuestions.ask(name, usage, example, (words, key) -> {
            Function<Members, Answer> answer = reader.read(words, key);
            return (state, now) -> {
                Members members = Members.of(state, key, now);
                Optional<Answer> refusal = refusal(members, key, now);
                return new Finding.Found<>(refusal.isPresent() ? refusal.get() : answer.apply(members));
            };
        });
    }

    /** The refusal for a key that cannot be read as a sorted set. */
    static Optional<Answer> refusal(Members members, Id128 key, Moment now) {
        if (!members.isRankedHere()) {
            return Optional.of(Answer.rejected(LeaderboardRejection.LEADERBOARD_SPREAD));
        }
        return members.state().keys().hash(key, now).map(hash -> Answer.rejected(KeyRejection.WRONG_TYPE));
    }

    /** A set that fits one reply, or is read in a transaction, is returned whole, in the order of Redis. */
    private static Function<Members, Answer> scan(RedisArguments words, Id128 leaderboard) {
        ScanOptions options = ScanOptions.read(words, false);
        return members -> {
            List<Entry> entries = new ArrayList<>();
            long next = 0;
            if (members.state().drafts().isDraft()
                    || members.size() <= Math.max(options.count(), ScanOptions.COUNT_USUAL)) {
                entries.addAll(members.read(0, members.size()));
                Collections.reverse(entries);
            } else {
                // A key that gains decimals gets new rows, so its scans begin again.
                long units = (long) members.decimals() << Integer.SIZE;
                long row = options.cursor() - units;
                long end = row > 0 && row <= Integer.MAX_VALUE ? row : Long.MAX_VALUE;
                row = members.state().view().scan(members.leaderboard().orElseThrow(), end, options.count(), entries);
                next = row == 0 ? 0 : units + row;
            }
            return ScanOptions.answer(
                    next,
                    "members",
                    entries.stream()
                            .filter(one -> options.match().matchesName(one.user()))
                            .flatMap(one -> Stream.of(
                                    one.user(), Decimals.shortest(one.points().first(), one.decimals())))
                            .toList());
        };
    }

    private static Id128 member(RedisArguments words, Id128 leaderboard) {
        return BoardKeys.member(leaderboard, words.sought(LeaderboardFields.MEMBER));
    }

    private static Function<Members, Answer> score(RedisArguments words, Id128 leaderboard) {
        Id128 member = member(words, leaderboard);
        return members -> Answer.done(score(members, member));
    }

    private static Function<Members, Answer> scores(RedisArguments words, Id128 leaderboard) {
        List<Id128> wanted = words.oneOrMore(() -> member(words, leaderboard));
        return members -> {
            List<Document> scores =
                    wanted.stream().map(one -> score(members, one)).toList();
            return Answer.done(out -> out.list("scores", scores));
        };
    }

    private static Document score(Members members, Id128 member) {
        int decimals = members.decimals();
        return members.score(member)
                .<Document>map(score -> out -> Units.write(out, RespCommand.SCORE, score, decimals))
                .orElse(out -> out.absent(RespCommand.SCORE));
    }

    private static Function<Members, Answer> rank(RedisArguments words, Id128 leaderboard, boolean isHighestFirst) {
        Id128 member = member(words, leaderboard);
        boolean hasScore = words.take("WITHSCORE");
        return members -> {
            OptionalInt place = members.place(member);
            if (place.isEmpty()) {
                return Answer.done(out -> out.absent(hasScore ? RespCommand.PAIR : "rank"));
            }
            int rank = isHighestFirst ? place.getAsInt() : members.size() - 1 - place.getAsInt();
            Document score = hasScore ? score(members, member) : out -> {};
            return Answer.done(out -> {
                out.number("rank", rank);
                score.write(out);
            });
        };
    }

    private static Answer size(Members members) {
        int size = members.size();
        return Answer.done(out -> out.number("count", size));
    }

    private static Function<Members, Answer> count(RedisArguments words, Id128 leaderboard) {
        ScoreBound least = words.bound("min");
        ScoreBound most = words.bound("max");
        return members -> {
            int count = Math.max(0, least.from(members) - most.above(members));
            return Answer.done(out -> out.number("count", count));
        };
    }

    private static Function<Members, Answer> highest(RedisArguments words, Id128 leaderboard) {
        long start = words.number("start");
        long stop = words.number("stop");
        boolean hasScores = words.take("WITHSCORES");
        return SortedSetRange.ofHighest(start, stop, hasScores)::answer;
    }

    private static Function<Members, Answer> around(RedisArguments words, Id128 leaderboard) {
        Id128 member = member(words, leaderboard);
        long each = words.number("count");
        boolean hasScores = words.take("WITHSCORES");
        if (each < 0 || each > SIDE_MAX) {
            words.refuse("count must be from 0 to " + SIDE_MAX);
        }
        return members -> {
            OptionalInt place = members.place(member);
            List<Entry> entries = place.isEmpty() ? List.of() : members.around(place.getAsInt(), (int) each);
            return SortedSetRange.answer(entries, hasScores);
        };
    }
}
