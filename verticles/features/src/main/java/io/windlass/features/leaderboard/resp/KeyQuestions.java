package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * The Redis commands that query keys of any type. An empty leaderboard does not count as a key,
 * just like an empty sorted set in Redis.
 */
final class KeyQuestions {
    static final List<RespCommand<Leaderboards>> ALL =
            List.of(
                    eachKey(
                            SortedSetQuestions.ask(
                                    "EXISTS",
                                    "key [key ...]",
                                    "chess",
                                    (words, key) -> KeyQuestions::exists)),
                    SortedSetQuestions.ask(
                            "TYPE", "key", "chess", (words, key) -> KeyQuestions::type),
                    eachKey(
                            SortedSetQuestions.ask(
                                    RespCommand.WATCH,
                                    "key [key ...]",
                                    "chess",
                                    (words, key) -> KeyQuestions::version)),
                    new RespCommand<>("DBSIZE", Scope.READ, "", List.of(), KeyQuestions::countAll));

    private KeyQuestions() {}

    /** Extends a single-key command to many keys, which may be in different partitions. */
    private static RespCommand<Leaderboards> eachKey(RespCommand<Leaderboards> one) {
        return new RespCommand<>(
                one.name(),
                one.access(),
                one.usage(),
                one.examples(),
                one.reader(),
                CommandParts::ofKeys);
    }

    private static Answer exists(Members members) {
        int count = members.size() > 0 ? 1 : 0;
        return Answer.done(out -> out.number("count", count));
    }

    private static Answer type(Members members) {
        String type = members.size() > 0 ? "zset" : "none";
        return Answer.done(out -> out.text(RespCommand.STATUS, type));
    }

    private static Answer version(Members members) {
        String version = members.version();
        return Answer.done(out -> out.text("version", version));
    }

    private static Read<Verb.Demand<Leaderboards>> countAll(int tenant, List<String> arguments) {
        return new RedisArguments(arguments).end(() -> new KeyCount(tenant));
    }

    private record CountKeys(int tenant) implements RowLookup<Leaderboards, Long> {
        @Override
        public Long read(Leaderboards state, Moment now) {
            return state.countWithMembers(tenant);
        }
    }

    /** The number of keys in all partitions. */
    private static final class KeyCount implements Verb.Gathering<Leaderboards> {
        private final int tenant;
        private long count;

        KeyCount(int tenant) {
            this.tenant = tenant;
        }

        @Override
        public BoundLookup<Leaderboards> question(int index) {
            return new CountKeys(tenant).into(found -> count += found);
        }

        @Override
        public Optional<Answer> answer() {
            long all = count;
            return Optional.of(Answer.done(out -> out.number("count", all)));
        }
    }
}
