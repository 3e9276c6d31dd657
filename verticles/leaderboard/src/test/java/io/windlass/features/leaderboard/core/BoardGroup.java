package io.windlass.features.leaderboard.core;

import io.windlass.features.leaderboard.Copies;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.SplitRuns;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.table.RowType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The partitions of a test, with what their leaders do by themselves. Requests name the leaderboard "race". */
record BoardGroup(CalledGroup<Leaderboards> group, Copies copies, List<Leaderboards> states) {
    static final LeaderboardFeature FEATURE = new LeaderboardFeature();

    static BoardGroup of(int partitions) {
        return of(CalledGroup.of(FEATURE, partitions));
    }

    private static BoardGroup of(CalledGroup<Leaderboards> group) {
        return new BoardGroup(
                group,
                new Copies(group),
                group.partitions().stream()
                        .map(one -> FEATURE.state(one.tables().committed()))
                        .toList());
    }

    BoardGroup split() {
        return of(SplitRuns.split(group));
    }

    void open(Object... settings) {
        group.call("POST /v1/leaderboards", withId(settings));
    }

    /** Calls a path below that of the leaderboard. */
    String call(String method, String path, Object... fields) {
        String answer = JsonText.of(group.call(method + " /v1/leaderboards/{id}" + path, withId(fields)));
        if (!method.equals("GET")) {
            copies.carry();
        }
        return answer;
    }

    private static Object[] withId(Object... fields) {
        return Stream.concat(Stream.of("id", "race"), Stream.of(fields)).toArray();
    }

    /** Works until nothing is due at {@code nanos}. Each due command is sent twice, unless {@code filter} drops it. */
    void settle(long nanos, Function<Command<Leaderboards>, Optional<Command<Leaderboards>>> filter) {
        for (long before = -1; before != events(); ) {
            before = events();
            for (int i = 0; i < states.size(); i++) {
                LiveRun<Leaderboards> one = group.partitions().get(i);
                for (Errand<Leaderboards> errand : FEATURE.errands(states.get(i))) {
                    if (group.submit(new Verb.Intent<>(errand.to(), errand.command())) instanceof Answer.Accepted) {
                        group.submit(new Verb.Intent<>(errand.from(), errand.then()));
                    }
                }
                FEATURE.effects(states.get(i), Deadlines.at(Long.MAX_VALUE))
                        .forEach(effect -> one.submit(effect.then().apply(CallResult.of(200, JsonMembers.NONE))));
                for (Command<Leaderboards> due : FEATURE.due(states.get(i), Deadlines.at(nanos))) {
                    filter.apply(due)
                            .ifPresent(command -> List.of(command, command).forEach(one::submit));
                }
                one.commitAll();
            }
        }
    }

    void settle() {
        settle(Long.MAX_VALUE, Optional::of);
    }

    void age() {
        group.partitions().forEach(LiveRun::age);
    }

    private long events() {
        return group.partitions().stream().mapToLong(one -> one.log().size()).sum();
    }

    /** The tables that have rows which stay in memory, with their counts. */
    Map<String, Long> rows() {
        Map<String, Long> counts = new TreeMap<>();
        for (RowType<?> type : FEATURE.tables()) {
            long count = group.partitions().stream()
                    .mapToLong(one -> one.tables().committed().rows(type).count())
                    .sum();
            if (count > 0 && !type.isAgeing()) {
                counts.put(type.name().replace("leaderboard-", ""), count);
            }
        }
        return counts;
    }

    static List<String> values(String answer, String member) {
        return Pattern.compile("\"" + member + "\":\"?([\\w:]+)")
                .matcher(answer)
                .results()
                .map(one -> one.group(1))
                .toList();
    }
}
