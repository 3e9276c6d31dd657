package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand.LockKeys;
import io.windlass.features.leaderboard.keyrules.KeyCommand.UnlockKeys;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Rejected;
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
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends each partition its lines of a batch as one {@link RunBatch}. A line with keys in several partitions runs after
 * all lines before it, and before all later ones; {@link KeyRule#SPREAD} refuses it.
 *
 * <p>Keys that a release has spread are locked while a write depends on a read of another partition. A crash leaves the
 * steps before it, and a source is deleted only after its copy, so no write is lost.
 *
 * @param tokens those of the locks that the plan holds, by partition
 */
record BatchPlan(
        RespBatch batch,
        boolean isTransaction,
        KeyRule rule,
        boolean mayLock,
        Map<Integer, Long> tokens,
        int partitions,
        Map<Integer, Served> served) {
    static final Answer TOO_LONG = RedisArguments.refusal("an argument is too long");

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
        if (!isTransaction || shares.size() < 2 || batch.lines().isEmpty()) {
            return serve(shares);
        }
        if (rule == KeyRule.SPREAD || (!watched.isEmpty() && !mayLock)) {
            return Plan.refuse(KeyRejection.CROSS_SLOT);
        }
        if (watched.isEmpty() && shares.stream().noneMatch(share -> share.partition == SEVERAL)) {
            return serve(shares);
        }
        List<Share> checks = watched.stream()
                .map(share -> new Share(share.partition, List.of()))
                .distinct()
                .toList();
        return locked(
                batch,
                () -> serve(checks)
                        .then(() -> inner(List.of(), batch.lines(), served).serve(shares)));
    }

    private BatchPlan inner(List<WatchedKey> watches, List<Line> lines, Map<Integer, Served> results) {
        return new BatchPlan(batch.with(watches, lines), true, rule, mayLock, tokens, partitions, results);
    }

    /** Locks the partitions of a part in their order, so that no two plans wait for each other. */
    private Step<Leaderboards, Answer> locked(RespBatch part, Supplier<Step<Leaderboards, Answer>> steps) {
        if (!mayLock || !tokens.isEmpty() || part.lines().stream().allMatch(CommandParts::isRead)) {
            return steps.get();
        }
        List<Integer> homes = CommandParts.keys(part)
                .map(key -> partition(List.of(key)))
                .distinct()
                .sorted()
                .toList();
        return Plan.each(homes, this::lock)
                .then(steps)
                .transform(end ->
                        Plan.each(List.copyOf(tokens.keySet()), this::unlock).map(all -> end));
    }

    private Step<Leaderboards, Answer> lock(int partition) {
        return Plan.submit(Route.at(partition), new LockKeys(batch.tenant())).map(answer -> {
            tokens.put(partition, AnswerNumbers.of(answer, LockKeys.TOKEN));
            return answer;
        });
    }

    /** After a failure the lock expires. */
    private Step<Leaderboards, Answer> unlock(int partition) {
        return Plan.submit(Route.at(partition), new UnlockKeys(batch.tenant(), tokens.remove(partition)))
                .recover(why -> Plan.done(Plan.OK));
    }

    private int partition(List<String> keys) {
        return keys.isEmpty()
                ? SEVERAL
                : rule.route(batch.tenant(), keys).partition(partitions).orElse(SEVERAL);
    }

    private Step<Leaderboards, Answer> serve(List<Share> shares) {
        return CommandParts.inTurn(shares.iterator(), this::serve);
    }

    private Step<Leaderboards, Answer> serve(Share share) {
        if (share.partition == SEVERAL) {
            return across(share.lines.get(0));
        }
        Stream<WatchedKey> lock =
                Stream.ofNullable(tokens.get(share.partition)).map(token -> new WatchedKey("", token, RunBatch.LOCK));
        RunBatch command = new RunBatch(batch.with(
                Stream.concat(
                                lock,
                                batch.watches().stream()
                                        .filter(one -> partition(List.of(one.key())) == share.partition))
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
            return finish(index, Plan.refuse(KeyRejection.CROSS_SLOT));
        }
        List<Line> parts = CommandParts.command(line).parts(line.arguments()).stream()
                .map(part -> new Line(line.name(), part))
                .toList();
        return finish(index, parts.size() == 1 ? stepwise(index, line) : nested(index, List.of(), parts));
    }

    /** Runs the plan of a line here, between partitions. */
    private Step<Leaderboards, Answer> stepwise(int index, Line line) {
        return locked(
                batch.with(List.of(), List.of(line)),
                () -> withRights(index, CommandParts.steps(batch.tenant(), line, partitions)));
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
        if (!mayLock && RunBatch.MOVING.contains(batch.lines().get(index).name())) {
            return Plan.refuse(KeyRejection.CROSS_SLOT);
        }
        Map<Integer, Served> parts = new TreeMap<>();
        return inner(watches, lines, parts).begin().transform(end -> {
            parts.values().stream().filter(Served::isAudited).forEach(one -> served.put(index, one));
            return Plan.done(
                    end instanceof Answer.Accepted
                            ? CommandParts.join(
                                    parts.values().stream().map(Served::answer).toList())
                            : end);
        });
    }

    /** The line has an entry already if one of its parts was audited. */
    private Step<Leaderboards, Answer> finish(int index, Step<Leaderboards, Answer> steps) {
        return steps.transform(answer -> {
            served.put(index, new Served(answer, served.containsKey(index)));
            // A later line may delete the sources of a copy that has failed.
            boolean goesOn = !isTransaction
                    || answer instanceof Rejected
                    || CommandParts.isRead(batch.lines().get(index));
            return Plan.done(goesOn ? Plan.OK : answer);
        });
    }
}
