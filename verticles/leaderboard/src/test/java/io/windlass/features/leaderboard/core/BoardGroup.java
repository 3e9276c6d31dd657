package io.windlass.features.leaderboard.core;

import io.windlass.base.wire.Decimals;
import io.windlass.features.leaderboard.Copies;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.SplitRuns;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Notice;
import io.windlass.kernel.table.RowType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    /** Runs Redis commands as a transaction, and {@code meanwhile} before each command that it sends to a leader. */
    String exec(Function<Command<Leaderboards>, Optional<Answer>> meanwhile, String... lines) {
        List<RespBatch.Line> all = Stream.of(lines)
                .map(line -> List.of(line.split(" ")))
                .map(words -> new RespBatch.Line(words.get(0), words.subList(1, words.size())))
                .toList();
        Map<Integer, RespBatch.Served> served = new TreeMap<>();
        Plan<Leaderboards> plan =
                FEATURE.serve(new NoTables(), new RespBatch(0, List.of("race"), List.of(), all), true, served);
        Answer end = Plans.run(
                plan.begin(states.size()),
                group,
                intent -> meanwhile.apply(intent.command()).orElseGet(() -> group.submit(intent)));
        return served.isEmpty()
                ? JsonText.of(end)
                : served.values().stream().map(one -> reply(one.answer())).collect(Collectors.joining("; "));
    }

    String exec(String... lines) {
        return exec(any -> Optional.empty(), lines);
    }

    private static String reply(Answer answer) {
        return answer instanceof Malformed error
                ? error.detail()
                : JsonText.of(answer)
                        .replaceAll("DONE |\"\\w+\":|[\"{}\\[\\]]", "")
                        .replace(',', ' ');
    }

    /** The sorted sets that an external system has after all notices. */
    Map<String, Map<String, String>> mirror() {
        Map<String, Map<String, String>> sets = new TreeMap<>();
        for (int i = 0; i < states.size(); i++) {
            LiveRun<Leaderboards> one = group.partitions().get(i);
            for (LiveRun.Entry entry : one.log()) {
                one.event(entry)
                        .notices(states.get(i), entry.moment())
                        .forEach(notice -> apply(notice.score().orElseThrow(), sets));
            }
        }
        sets.values().removeIf(Map::isEmpty);
        return sets;
    }

    private static void apply(Notice.Score score, Map<String, Map<String, String>> sets) {
        Map<String, String> set = sets.computeIfAbsent(score.set(), any -> new TreeMap<>());
        if (score.isDrop()) {
            set.clear();
        }
        score.value()
                .ifPresentOrElse(
                        units -> set.put(score.member(), Decimals.shortest(units, score.decimals())),
                        () -> set.remove(score.member()));
    }

    /** The webhooks that were sent. */
    long announcements() {
        int noted = WinnersCommand.SeasonWebhookNoted.class
                .getAnnotation(Message.class)
                .value();
        return group.partitions().stream()
                .flatMap(one -> one.log().stream())
                .filter(entry -> entry.type() == noted)
                .count();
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
        return Pattern.compile("\"" + member + "\":\"?([-\\w:.]+)")
                .matcher(answer)
                .results()
                .map(one -> one.group(1))
                .toList();
    }
}
