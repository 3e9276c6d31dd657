package io.windlass.features.leaderboard.resp;

import io.windlass.base.wire.Decimals;
import io.windlass.base.wire.Id128;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.board.Leaderboard;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.OpenLeaderboard;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.features.leaderboard.keyrules.ReplaceMembers;
import io.windlass.features.leaderboard.keyrules.StagingCommand;
import io.windlass.features.leaderboard.season.Cron;
import io.windlass.features.leaderboard.staging.Formula;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Line;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import io.windlass.kernel.rule.Command;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The steps that plans take on one key of a tenant. */
record KeySteps(int tenant, String key) {
    /** A larger sorted set is deleted and opened again, since that takes no time. */
    private static final int EMPTIED_MAX = 10_000;

    /** The equal scores whose order one step keeps; each takes an event. */
    private static final int TIES_MAX = 10_000;

    Id128 name() {
        return BoardKeys.name(tenant, key);
    }

    /** Reads the key without its members. */
    Step<Leaderboards, KeyState> read() {
        return read(KeyState.NO_MEMBERS);
    }

    /** Reads the key with its members, and refuses more than {@code limit}. */
    Step<Leaderboards, KeyState> read(int limit) {
        return read(limit, Optional.empty(), false);
    }

    /** Reads the key with all members, and refuses if a copy of their scores would lose something. */
    Step<Leaderboards, KeyState> readToMove() {
        return read(KeyState.MEMBERS_MAX, Optional.empty(), true);
    }

    private Step<Leaderboards, KeyState> read(int limit, Optional<List<String>> among, boolean isMove) {
        return Plan.read(KeyRoutes.of(tenant, key), new KeyState.ReadKey(name(), limit, among, isMove));
    }

    /** Reads the key with those of {@code names} that it has, however large it is. */
    Step<Leaderboards, KeyState> readAmong(List<String> names) {
        return read(KeyState.NO_MEMBERS, Optional.of(names), false);
    }

    Step<Leaderboards, Answer> submit(Command<Leaderboards> command) {
        return Plan.submit(KeyRoutes.of(tenant, key), command);
    }

    /**
     * Deletes the key and answers whether it existed. A leaderboard without an expiry is only
     * emptied, because programs go on to report scores to it over HTTP.
     */
    Step<Leaderboards, Answer> delete(KeyState found) {
        Answer answer = KeyCommand.number(found.exists() ? 1 : 0);
        if (found.isHash() || found.expires()) {
            return submit(new KeyCommand.DeleteKey(tenant, key, false)).map(success -> answer);
        }
        if (found.isUnowned() && found.size() > EMPTIED_MAX) {
            OpenLeaderboard opening = new OpenLeaderboard(tenant, Leaderboard.Rules.USUAL, 0, key, "");
            return submit(new BoardCommand.DeleteLeaderboard(tenant, key, 0))
                    .then(() -> submit(new BoardCommand.CreateLeaderboard(opening, false, Cron.UTC)))
                    .map(success -> answer);
        }
        RangeRemoval.Range all = new RangeRemoval.Between(0, Integer.MAX_VALUE);
        return found.exists()
                ? new RangeRemoval(tenant, key, RangeRemoval.Order.HIGHEST_FIRST, all, removed -> answer).begin(1)
                : Plan.done(answer);
    }

    /** Replaces the members by a staged set without sources. */
    Step<Leaderboards, Answer> installEmpty(int decimals) {
        Formula none =
                new Formula(tenant, key, false, decimals, Formula.Operation.UNION, Formula.Aggregate.SUM, List.of());
        return submit(new StagingCommand.StageSet(none))
                .then(set -> submit(
                        new StagingCommand.InstallSet(tenant, key, AnswerNumbers.of(set, StagingCommand.STAGED))));
    }

    Step<Leaderboards, WatchedKey> watch() {
        return Plan.read(KeyRoutes.of(tenant, key), new ReadVersion(tenant, key));
    }

    /** Deletes the key, and writes its new contents in the same step. */
    Step<Leaderboards, Answer> replace(List<Line> contents, List<WatchedKey> watches) {
        List<Line> lines = new ArrayList<>(List.of(line("DEL", Stream.of())));
        lines.addAll(contents);
        return submit(new RunBatch(new RespBatch(tenant, List.of(), watches, lines)));
    }

    /** The lines that add members to this key. Equal scores go into consecutive lines, which keeps their order. */
    List<Line> adding(List<ReplaceMembers.Member> members, int decimals) {
        Map<Long, Integer> ties = new HashMap<>();
        Map<Integer, List<String>> rounds = new TreeMap<>();
        for (ReplaceMembers.Member one : members) {
            int round = Math.min(ties.merge(one.score(), 1, Integer::sum), TIES_MAX);
            Collections.addAll(
                    rounds.computeIfAbsent(round, any -> new ArrayList<>()),
                    Decimals.shortest(one.score(), decimals),
                    one.name());
        }
        return rounds.values().stream()
                .map(words -> line("ZADD", words.stream()))
                .toList();
    }

    /** A command on this key. */
    Line line(String name, Stream<String> rest) {
        return new Line(
                name,
                Stream.concat(Stream.of(key), rest)
                        .map(word -> new String(word.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
                        .toList());
    }
}
