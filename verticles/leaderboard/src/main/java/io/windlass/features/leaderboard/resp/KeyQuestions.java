package io.windlass.features.leaderboard.resp;

import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.LeaderboardRejection;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.Members;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * The Redis commands that query keys of any type. An empty leaderboard does not count as a key,
 * just like an empty sorted set in Redis.
 */
final class KeyQuestions {
    static final List<RespCommand<Leaderboards>> ALL = List.of(
            eachKey(ofAnyType("EXISTS", "key [key ...]", KeyQuestions::exists)),
            ofAnyType("TYPE", "key", KeyQuestions::type),
            eachKey(ofAnyType(RespCommand.WATCH, "key [key ...]", KeyQuestions::version)),
            new RespCommand<>("DBSIZE", Scope.READ, "", List.of(), KeyQuestions::countAll));

    private KeyQuestions() {}

    /** Parses the arguments after the key and returns the question. */
    interface Reader {
        Question<Leaderboards> read(RedisArguments words, Id128 key);
    }

    private interface Reply {
        Answer of(Leaderboards state, Id128 key, Moment now);
    }

    /** A command that reads the key of its first argument. */
    static RespCommand<Leaderboards> ask(String name, String usage, String example, Reader reader) {
        return new RespCommand<>(name, Scope.READ, usage, List.of(example), (tenant, arguments) -> {
            RedisArguments words = new RedisArguments(arguments);
            String key = words.sought(LeaderboardFields.KEY);
            Question<Leaderboards> question = reader.read(words, BoardKeys.name(tenant, key));

            return words.end(() -> new Verb.Inquiry<>(KeyRoutes.of(tenant, key), question));
        });
    }

    private static RespCommand<Leaderboards> ofAnyType(String name, String usage, Reply reply) {
        return ask(
                name,
                usage,
                "chess",
                (words, key) -> (state, now) -> new Finding.Found<>(
                        Members.of(state, key, now).isRankedHere()
                                ? reply.of(state, key, now)
                                : Answer.rejected(LeaderboardRejection.LEADERBOARD_SPREAD)));
    }

    /** Extends a single-key command to many keys, which may be in different partitions. */
    private static RespCommand<Leaderboards> eachKey(RespCommand<Leaderboards> one) {
        return new RespCommand<>(
                one.name(), one.access(), one.usage(), one.examples(), one.reader(), CommandParts::ofKeys);
    }

    private static Answer exists(Leaderboards state, Id128 key, Moment now) {
        return KeyCommand.number(KeyState.typeOf(state, key, now).equals(KeyState.NONE) ? 0 : 1);
    }

    private static Answer type(Leaderboards state, Id128 key, Moment now) {
        String type = KeyState.typeOf(state, key, now);
        return Answer.done(out -> out.text(RespCommand.STATUS, type));
    }

    private static Answer version(Leaderboards state, Id128 key, Moment now) {
        String version = Members.of(state, key, now).version()
                + state.keys()
                        .find(key)
                        .filter(row -> !row.hasExpired(now))
                        .map(row -> "/" + row.changedAt())
                        .orElse("");
        return Answer.done(out -> out.text("version", version));
    }

    private static Read<Verb.Demand<Leaderboards>> countAll(int tenant, List<String> arguments) {
        Plan<Leaderboards> plan = partitions -> Plan.readAll(partitions, new CountKeys(tenant))
                .map(counts -> counts.stream().mapToLong(count -> count).sum())
                .map(sum -> Answer.done(out -> out.number("count", sum)));
        return new RedisArguments(arguments).end(() -> new Verb.Planned<>(plan));
    }

    private record CountKeys(int tenant) implements RowLookup<Leaderboards, Long> {
        /** Expired keys beyond these count until they are deleted, as in Redis. */
        private static final int EXPIRED_MAX = 1_000;

        @Override
        public Long read(Leaderboards state, Moment now) {
            long expired = state.keys().expired(KeyRow.millis(now), EXPIRED_MAX).stream()
                    .filter(row -> row.tenant() == tenant)
                    .filter(row -> row.isHash() || new Members(state, state.find(row.name())).size() > 0)
                    .count();
            long sets = state.index
                    .from(1)
                    .filter(one -> one.tenant() == tenant && one.rules().isRankedHere() && !one.isDeleted())
                    .filter(one -> new Members(state, Optional.of(one)).size() > 0)
                    .count();
            return sets + state.keys().countHashes(tenant) - expired;
        }
    }
}
