package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardView.Entry;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.core.MembersRemoved;
import io.windlass.features.leaderboard.resp.RangeRemoval.Order;
import io.windlass.features.leaderboard.resp.RangeRemoval.Range;
import io.windlass.features.leaderboard.resp.SortedSetRange.Places;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.protocol.RespCommand;
import java.util.List;

/** The Redis commands that remove members by rank or score. */
final class RemovalCommands {
    static final List<RespCommand<Leaderboards>> ALL = List.of(
            pop("ZPOPMAX", Order.HIGHEST_FIRST),
            pop("ZPOPMIN", Order.LOWEST_FIRST),
            remove("ZREMRANGEBYRANK", "key start stop", "chess 0 -101", Order.BY_PLACE),
            remove("ZREMRANGEBYSCORE", "key min max", "chess -inf (10", Order.HIGHEST_FIRST));

    private RemovalCommands() {}

    private static RespCommand<Leaderboards> pop(String name, Order order) {
        return new RespCommand<>(name, Scope.SCORE, "key [count]", List.of("chess", "chess 2"), (tenant, arguments) -> {
            RedisArguments words = new RedisArguments(arguments);
            String key = words.sought(LeaderboardFields.KEY);
            boolean hasCount = words.hasMore();
            int count = hasCount ? words.count() : 1;
            Range range = order == Order.HIGHEST_FIRST ? new RangeRemoval.Between(0, count) : new Lowest(count);
            return words.end(() -> new Verb.Planned<>(
                    new RangeRemoval(tenant, key, order, range, removed -> popped(removed, hasCount))));
        });
    }

    /** Without a count the reply is a flat array, even in RESP3. */
    private static Answer popped(List<Entry> removed, boolean hasCount) {
        if (hasCount) {
            return SortedSetRange.answer(removed, true);
        }
        Document one = removed.isEmpty() ? out -> {} : SortedSetRange.member(removed.get(0), true);
        return Answer.done(one);
    }

    private static RespCommand<Leaderboards> remove(String name, String usage, String example, Order order) {
        return new RespCommand<>(name, Scope.SCORE, usage, List.of(example), (tenant, arguments) -> {
            RedisArguments words = new RedisArguments(arguments);
            String key = words.sought(LeaderboardFields.KEY);
            Range range = order == Order.BY_PLACE
                    ? new ByPlace(words.number("start"), words.number("stop"))
                    : new ByScore(words.bound("min"), words.bound("max"));
            return words.end(() -> new Verb.Planned<>(
                    new RangeRemoval(tenant, key, order, range, removed -> MembersRemoved.answer(removed.size()))));
        });
    }

    private record Lowest(int count) implements Range {
        @Override
        public Places in(Members members) {
            return new Places(Math.max(0, members.size() - count), members.size());
        }
    }

    /** Redis counts these indexes from the lowest score. */
    private record ByPlace(long start, long stop) implements Range {
        @Override
        public Places in(Members members) {
            int size = members.size();
            Places lowestFirst = Places.of(start, stop, size);
            return new Places(size - lowestFirst.end(), size - lowestFirst.from());
        }
    }

    private record ByScore(ScoreBound least, ScoreBound most) implements Range {
        @Override
        public Places in(Members members) {
            return new Places(most.above(members), least.from(members));
        }
    }
}
