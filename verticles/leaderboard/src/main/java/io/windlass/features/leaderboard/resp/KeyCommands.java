package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.SetExpiry;
import io.windlass.features.leaderboard.keyspace.KeyRow;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.protocol.RespCommand;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/** The Redis commands that delete, expire and rename keys of any type. */
final class KeyCommands {
    private static final int SECOND = 1_000;
    private static final String CONDITIONS = " [NX|XX|GT|LT]";

    static final List<RespCommand<Leaderboards>> ALL = List.of(
            delete("DEL", "chess"),
            delete("UNLINK", "players"),
            expire("EXPIRE", "seconds", SECOND, "chess 60"),
            expire("PEXPIRE", "milliseconds", 1, "players 500 NX"),
            expire("EXPIREAT", "unix-time-seconds", SECOND, "chess:old 1"),
            expire("PEXPIREAT", "unix-time-milliseconds", 1, "players 4102444800000 GT"),
            command(
                    "PERSIST",
                    Scope.SCORE,
                    "key",
                    "players",
                    (words, key) -> partitions -> key.read()
                            .then(found -> found.exists() && found.expires()
                                    ? key.submit(SetExpiry.never(key.tenant(), key.key()))
                                    : done(0))),
            timeLeft("TTL", SECOND),
            timeLeft("PTTL", 1),
            rename("RENAME", false, "chess chess:old"),
            rename("RENAMENX", true, "players players:old"));

    private KeyCommands() {}

    private static RespCommand<Leaderboards> command(
            String name,
            Scope scope,
            String usage,
            String example,
            BiFunction<RedisArguments, KeySteps, Plan<Leaderboards>> reader) {
        return new RespCommand<>(
                name,
                scope,
                usage,
                List.of(example),
                (tenant, arguments) -> {
                    RedisArguments words = new RedisArguments(arguments);
                    Plan<Leaderboards> plan =
                            reader.apply(words, new KeySteps(tenant, words.sought(LeaderboardFields.KEY)));
                    return words.end(() -> new Verb.Planned<>(plan));
                },
                usage.contains("[key ...]") ? CommandParts::ofKeys : List::of);
    }

    private static Step<Leaderboards, Answer> done(long reply) {
        return Plan.done(KeyCommand.number(reply));
    }

    private static RespCommand<Leaderboards> delete(String name, String example) {
        return command(
                name,
                Scope.SCORE,
                "key [key ...]",
                example,
                (words, key) -> partitions -> key.read().then(key::delete));
    }

    private static RespCommand<Leaderboards> expire(String name, String unit, int unitMillis, String example) {
        return command(name, Scope.SCORE, "key " + unit + CONDITIONS, example, (words, key) -> {
            long time = words.number(unit);
            int conditions = conditions(words);
            if (time >= KeyRow.NEVER / unitMillis || time < Long.MIN_VALUE / unitMillis) {
                words.refuse("invalid expire time in '" + name.toLowerCase(Locale.ROOT) + "' command");
            }
            SetExpiry command =
                    new SetExpiry(key.tenant(), key.key(), time * unitMillis, !name.endsWith("AT"), conditions);
            return partitions -> key.read().then(found -> found.exists() ? key.submit(command) : done(0));
        });
    }

    private static int conditions(RedisArguments words) {
        int conditions = 0;
        while (words.hasMore()) {
            if (words.take("NX")) {
                conditions |= SetExpiry.IF_LASTING;
            } else if (words.take("XX")) {
                conditions |= SetExpiry.IF_EXPIRING;
            } else if (words.take("GT")) {
                conditions |= SetExpiry.IF_LATER;
            } else if (words.take("LT")) {
                conditions |= SetExpiry.IF_EARLIER;
            } else {
                words.refuse("Unsupported option " + words.bytes("option", HashCommands.FIELD_BYTES_MAX));
            }
        }
        if ((conditions & SetExpiry.IF_LASTING) != 0 && conditions != SetExpiry.IF_LASTING) {
            words.refuse("NX and XX, GT or LT options at the same time are not compatible");
        }
        if ((conditions & SetExpiry.IF_LATER) != 0 && (conditions & SetExpiry.IF_EARLIER) != 0) {
            words.refuse("GT and LT options at the same time are not compatible");
        }
        return conditions;
    }

    private static RespCommand<Leaderboards> timeLeft(String name, int unitMillis) {
        return command(
                name,
                Scope.READ,
                "key",
                "players",
                (words, key) -> partitions -> key.read().then(found -> timeLeft(key, found, unitMillis)));
    }

    private static Step<Leaderboards, Answer> timeLeft(KeySteps key, KeyState found, int unitMillis) {
        if (!found.exists()) {
            return done(KeyCommand.ReadExpiry.MISSING);
        }
        return found.expires()
                ? key.submit(new KeyCommand.ReadExpiry(key.tenant(), key.key(), unitMillis))
                : done(KeyCommand.ReadExpiry.LASTING);
    }

    private static RespCommand<Leaderboards> rename(String name, boolean isNewOnly, String example) {
        return command(
                name,
                Scope.SCORE,
                "key newkey",
                example,
                (words, key) ->
                        new Rename(key, new KeySteps(key.tenant(), words.id(LeaderboardFields.KEY)), isNewOnly));
    }
}
