package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Line;
import io.windlass.kernel.protocol.RespBatch.Served;
import io.windlass.kernel.protocol.RespBatch.WatchedKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Sends each partition its lines of a batch as one {@link RunBatch}. A line with keys in several partitions runs after
 * all lines before it, and before all later ones; {@link KeyRule#SPREAD} refuses it.
 *
 * @param crossing the refusal of keys that must share a partition and do not
 */
record BatchPlan(
        RespBatch batch,
        boolean isTransaction,

        KeyRule rule,
        Answer crossing,
        int partitions,
        Map<Integer, Served> served) {
    static final Answer TOO_LONG = RedisArguments.refusal("an argument is too long");
    static final Answer TAGS_IGNORED = RedisArguments.refusal(
            "CROSSSLOT Keys in request don't hash to the same slot: braces have no effect here, since a version"
                    + " before 0.4.0 has stored such keys. Give them the same text before the first colon");

    private static final int SEVERAL = -1;

    /** The indexes of lines that go to one partition, or the index of one that goes to {@link #SEVERAL}. */
    private record Share(int partition, List<Integer> lines) {}

    Step<Leaderboards, Answer> begin() {
        List<Share> shares = new ArrayList<>();
        Map<Integer, Share> open = new HashMap<>();
        IntFunction<Share> shareOf = partition -> open.computeIfAbsent(partition, any -> {
            shares.add(new Share(partition, new ArrayList<>()));
            return shares.get(shares.size() - 1);
        });
        List<Share> watched = batch.watches().stream()
                .map(one -> shareOf.apply(partition(List.of(one.key()))))
                .toList();
        for (int i = 0; i < batch.lines().size(); i++) {
            Line line = batch.lines().get(i);
            if (line.arguments().stream().anyMatch(word -> word.length() > HashCommands.VALUE_BYTES_MAX)) {
                if (isTransaction) {
                    return Plan.refuse(TOO_LONG);
                }
                served.put(i, new Served(TOO_LONG, false));
                continue;
            }
            int partition =
                    partitions == 1 ? 0 : partition(CommandParts.command(line).keys(line.arguments()));
            shareOf.apply(partition).lines.add(i);
            if (partition == SEVERAL) {
                open.clear();
            }
        }
        boolean isOneStep = !watched.isEmpty() || (isTransaction && rule == KeyRule.SPREAD);
        if (isOneStep && shares.size() > 1 && !batch.lines().isEmpty()) {
            return Plan.refuse(crossing);
        }
        return CommandParts.inTurn(shares.iterator(), this::serve);
    }

    private int partition(List<String> keys) {
        return keys.isEmpty()
                ? SEVERAL
                : rule.route(batch.tenant(), keys).partition(partitions).orElse(SEVERAL);
    }

    private Step<Leaderboards, Answer> serve(Share share) {
        if (share.partition == SEVERAL) {
            return across(share.lines.get(0));
        }
        RunBatch command = new RunBatch(batch.with(
                batch.watches().stream()
                        .filter(one -> partition(List.of(one.key())) == share.partition)
                        .toList(),
                share.lines.stream().map(batch.lines()::get).toList()));
        Route route = Route.of(batch.tenant(), Slots.idIn(batch.tenant(), share.partition, partitions));
        return Plan.submit(route, command)
                .then(
                        answer -> {
                            Iterator<Served> results = RunBatch.unpack(answer).iterator();
                            share.lines.forEach(line -> served.put(line, results.next()));
                            return Plan.done(Plan.OK);
                        },
                        refusal -> refused(share, refusal));
    }

    private Step<Leaderboards, Answer> refused(Share share, Answer why) {
        if (isTransaction) {
            return Plan.refuse(why);
        }
        boolean isOfOneLine = !(why instanceof Unavailable down) || down.reason() == Unavailable.Reason.STORAGE_FULL;
        if (isOfOneLine && share.lines.size() > 1) {
            return CommandParts.inTurn(
                    share.lines.iterator(), line -> serve(new Share(share.partition, List.of(line))));
        }
        share.lines.forEach(line -> served.put(line, new Served(why, false)));
        return Plan.done(Plan.OK);
    }

    private Step<Leaderboards, Answer> across(int index) {
        Line line = batch.lines().get(index);
        if (rule == KeyRule.SPREAD
                && !CommandParts.command(line).keys(line.arguments()).isEmpty()) {
            return finish(index, Plan.refuse(crossing));
        }
        List<Line> parts = CommandParts.command(line).parts(line.arguments()).stream()
                .map(part -> new Line(line.name(), part))
                .toList();
        return parts.size() == 1 ? stepwise(index) : finish(index, nested(index, List.of(), parts));
    }

    /** Runs the plan of a line here, between partitions. */
    private Step<Leaderboards, Answer> stepwise(int index) {
        return finish(
                index,
                withRights(
                        index, CommandParts.steps(batch.tenant(), batch.lines().get(index), partitions)));
    }

    /** Gives the batches that a plan submits the rights of the client. */
    private Step<Leaderboards, Answer> withRights(int index, Step<Leaderboards, Answer> step) {
        if (!(step instanceof Plan.Pending<Leaderboards, Answer> pending)) {
            return step;
        }
        Function<Answer, Step<Leaderboards, Answer>> next =
                answer -> withRights(index, pending.next().apply(answer));
        return pending.action() instanceof Plan.Submit<Leaderboards> submit
                        && submit.intent().command() instanceof RunBatch inner
                ? nested(index, inner.batch().watches(), inner.batch().lines()).transform(next)
                : new Plan.Pending<>(pending.action(), next);
    }

    private Step<Leaderboards, Answer> nested(int index, List<WatchedKey> watches, List<Line> lines) {
        Map<Integer, Served> parts = new TreeMap<>();
        return new BatchPlan(batch.with(watches, lines), true, rule, crossing, partitions, parts)
                .begin()
                .transform(end -> {
                    parts.values().stream().filter(Served::isAudited).forEach(one -> served.put(index, one));
                    return Plan.done(
                            end instanceof Answer.Accepted
                                    ? CommandParts.join(parts.values().stream()
                                            .map(Served::answer)
                                            .toList())
                                    : end);
                });
    }

    /** The line has an entry already if one of its parts was audited. */
    private Step<Leaderboards, Answer> finish(int index, Step<Leaderboards, Answer> steps) {
        return steps.transform(answer -> {
            served.put(index, new Served(KeyRoutes.isCrossing(answer) ? crossing : answer, served.containsKey(index)));
            return Plan.done(Plan.OK);
        });
    }
}
