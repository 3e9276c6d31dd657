package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.ChangeHash;
import io.windlass.features.leaderboard.keyrules.ChangeHash.Mode;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The Redis commands that change hashes; {@link HashQuestions} read them. */
final class HashCommands {
    static final int FIELD_BYTES_MAX = 1_024;

    /** A byte above 127 takes two in a row, whose texts have at most 65,535. */
    static final int VALUE_BYTES_MAX = 32_767;

    private static final String PAIRS = "key field value [field value ...]";

    static final List<RespCommand<Leaderboards>> ALL = List.of(
            change(Mode.HSET, PAIRS, "players u1 Ann u2 Bob"),
            change(Mode.HMSET, PAIRS, "players u3 7"),
            change(Mode.HSETNX, "key field value", "players u4 Eve"),
            change(Mode.HINCRBY, "key field increment", "players u3 -2"),
            change(Mode.HDEL, "key field [field ...]", "players u1 u3"));

    private HashCommands() {}

    private static RespCommand<Leaderboards> change(Mode mode, String usage, String example) {
        return new RespCommand<>(
                mode.name(),
                Scope.SCORE,
                usage,
                List.of(example),
                (tenant, arguments) -> read(mode, tenant, new RedisArguments(arguments)),
                words -> usage.contains("[")
                        ? CommandParts.ofMembers(words, 1, mode == Mode.HDEL ? 1 : 2)
                        : List.of(words));
    }

    private static Read<Verb.Demand<Leaderboards>> read(Mode mode, int tenant, RedisArguments words) {
        String key = words.id(LeaderboardFields.KEY);
        boolean isSingle = mode == Mode.HSETNX || mode == Mode.HINCRBY;
        if (mode != Mode.HDEL && words.left() % 2 != 0) {
            words.refuse("wrong number of arguments for '" + mode.name().toLowerCase(Locale.ROOT) + "' command");
        }
        List<ChangeHash.Pair> pairs = new ArrayList<>();
        do {
            String field = words.bytes("field", FIELD_BYTES_MAX);
            String value = switch (mode) {
                case HDEL -> "";
                case HINCRBY -> Long.toString(words.number("increment"));
                default -> words.bytes("value", VALUE_BYTES_MAX);
            };
            pairs.add(new ChangeHash.Pair(field, value));
        } while (!isSingle && words.hasMore());
        return words.end(() -> new Verb.Intent<>(
                KeyRoutes.of(tenant, key), new ChangeHash(tenant, key, mode, pairs, Optional.empty())));
    }
}
