package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.LeaderboardFields;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.PutScores;
import io.windlass.features.leaderboard.core.PutScores.Entry;
import io.windlass.features.leaderboard.core.RemoveMembers;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Redis sorted-set commands that change leaderboards; {@link SortedSetQuestions} read them.
 *
 * <p>Scores are exact. On a tie, the member that reached the score first ranks higher, whereas
 * Redis orders by member name.
 */
public final class SortedSetCommands {
    private static final Map<String, Integer> OPTIONS = Map.of(
            "NX", PutScores.NEW_ONLY,
            "XX", PutScores.KNOWN_ONLY,
            "GT", PutScores.MORE_ONLY,
            "LT", PutScores.LESS_ONLY,
            "CH", PutScores.COUNTS_CHANGES,
            "INCR", PutScores.ADDS);

    public static final List<RespCommand<Leaderboards>> ALL = Stream.concat(
                    Stream.of(
                            new RespCommand<>(
                                    "ZADD",
                                    Scope.SCORE,
                                    "key [NX|XX] [GT|LT] [CH] [INCR] score member" + " [score member ...]",
                                    List.of(
                                            "chess 120 u1 90 u2",
                                            "chess GT CH 95.0 u2 7 u3",
                                            "chess XX INCR -5 u1",
                                            "chess NX 1 u4"),
                                    SortedSetCommands::add,
                                    SortedSetCommands::partsOfAdd),
                            new RespCommand<>(
                                    "ZINCRBY",
                                    Scope.SCORE,
                                    "key increment member",
                                    List.of("chess 5 u1", "chess -9223372036854775808 u2"),
                                    SortedSetCommands::increase),
                            new RespCommand<>(
                                    "ZREM",
                                    Scope.SCORE,
                                    "key member [member ...]",
                                    List.of("chess u3 u4", "chess u1"),
                                    SortedSetCommands::remove,
                                    words -> CommandParts.ofMembers(words, 1, 1))),
                    Stream.of(
                                    RemovalCommands.ALL,
                                    SetCombination.ALL,
                                    SortedSetQuestions.ALL,
                                    HashCommands.ALL,
                                    HashQuestions.ALL,
                                    KeyCommands.ALL,
                                    KeyScan.ALL,
                                    KeyQuestions.ALL)
                            .flatMap(List::stream))
            .toList();

    static final Map<String, RespCommand<Leaderboards>> BY_NAME =
            ALL.stream().collect(Collectors.toMap(RespCommand::name, one -> one));

    private SortedSetCommands() {}

    private static Read<Verb.Demand<Leaderboards>> add(int tenant, List<String> arguments) {
        RedisArguments words = new RedisArguments(arguments);
        String key = words.id(LeaderboardFields.KEY);
        int flags = flags(words);
        if (words.left() % 2 != 0) {
            words.refuse(RedisArguments.SYNTAX_ERROR);
        }
        int decimals = words.decimals();
        List<Entry> entries = new ArrayList<>();
        do {
            long score = words.score(decimals);
            String member = words.id(LeaderboardFields.MEMBER);
            entries.add(new Entry(Player.of(tenant, key, member), score));
        } while (words.hasMore());
        if ((flags & PutScores.ADDS) != 0 && entries.size() > 1) {
            words.refuse("INCR option supports a single increment-element pair");
        }
        return words.end(() -> intent(new PutScores(flags, tenant, key, entries, decimals)));
    }

    private static List<List<String>> partsOfAdd(List<String> arguments) {
        int before = 1;
        while (before < arguments.size()
                && OPTIONS.containsKey(arguments.get(before).toUpperCase(Locale.ROOT))) {
            before++;
        }
        return CommandParts.ofMembers(arguments, before, 2);
    }

    private static int flags(RedisArguments words) {
        int flags = 0;
        boolean isOption = true;
        while (isOption) {
            isOption = false;
            for (Map.Entry<String, Integer> option : OPTIONS.entrySet()) {
                if (words.take(option.getKey())) {
                    flags |= option.getValue();
                    isOption = true;
                }
            }
        }
        int order = flags & (PutScores.MORE_ONLY | PutScores.LESS_ONLY);
        int presence = flags & (PutScores.NEW_ONLY | PutScores.KNOWN_ONLY);
        boolean isNewOnly = (presence & PutScores.NEW_ONLY) != 0;
        if (Integer.bitCount(presence) > 1) {
            words.refuse("XX and NX options at the same time are not compatible");
        }
        if (Integer.bitCount(order) > 1 || (isNewOnly && order != 0)) {
            words.refuse("GT, LT, and/or NX options at the same time are not compatible");
        }
        return flags;
    }

    private static Read<Verb.Demand<Leaderboards>> increase(int tenant, List<String> arguments) {
        RedisArguments words = new RedisArguments(arguments);
        String key = words.id(LeaderboardFields.KEY);
        int decimals = words.decimals();
        long increment = words.score(decimals);
        String member = words.id(LeaderboardFields.MEMBER);
        return words.end(() -> {
            Entry entry = new Entry(Player.of(tenant, key, member), increment);
            return intent(new PutScores(PutScores.ADDS, tenant, key, List.of(entry), decimals));
        });
    }

    private static Read<Verb.Demand<Leaderboards>> remove(int tenant, List<String> arguments) {
        RedisArguments words = new RedisArguments(arguments);
        String key = words.id(LeaderboardFields.KEY);
        List<Player> players = words.oneOrMore(() -> Player.of(tenant, key, words.id(LeaderboardFields.MEMBER)));
        // As a plan it runs in a batch, which checks the right to remove.
        return words.end(() -> new Verb.Planned<>(
                partitions -> new KeySteps(tenant, key).submit(new RemoveMembers(tenant, key, players))));
    }

    private static Verb.Demand<Leaderboards> intent(PutScores command) {
        return new Verb.Intent<>(KeyRoutes.of(command.tenant(), command.leaderboard()), command);
    }
}
