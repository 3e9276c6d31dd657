package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.KeyRule;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand.MarkKeys;
import io.windlass.features.leaderboard.keyspace.KeyRejection;
import io.windlass.kernel.answer.Answer;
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
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends each partition its lines of a batch as one {@link RunBatch}. A line with keys in several partitions runs after
 * all lines before it, and before all later ones; {@link KeyRule#SPREAD} refuses it.
 *
 * <p>Keys that a release has spread are locked while a write depends on a read of another partition. The
 * {@link KeyLease} lets a leader complete such a transaction after a crash.
 */
record BatchPlan(
        RespBatch batch,
        boolean isTransaction,
        KeyRule rule,
        KeyLease lease,
        int partitions,
        Map<Integer, Served> served) {
    static final Answer TOO_LONG = RedisArguments.refusal("an argument is too long");

    private static final int SEVERAL = -1;

    /** The indexes of lines that go to one partition, or the index of one that goes to {@link #SEVERAL}. */
    private record Share(int partition, List<Integer> lines) {}

    Step<Leaderboards, Answer> begin() {
        if (isTransaction && batch.lines().stream().anyMatch(BatchPlan::isTooLong)) {
            return Plan.refuse(TOO_LONG);
        }
        List<Share> shares = shares();
        if (!isTransaction || shares.size() < 2 || batch.lines().isEmpty()) {
            return serve(shares);
        }
        boolean isWatched = !batch.watches().isEmpty();
        if (rule == KeyRule.SPREAD) {
            return Plan.refuse(KeyRejection.CROSS_SLOT);
        }
        if (!isWatched && shares.stream().noneMatch(share -> share.partition == SEVERAL)) {
            return serve(shares);
        }
        return locked(() -> serveFrom(0));
    }

    private static boolean isTooLong(Line line) {
        return line.arguments().stream().anyMatch(word -> word.length() > HashCommands.VALUE_BYTES_MAX);
    }

    private List<Share> shares() {
        List<Share> shares = new ArrayList<>();
        Map<Integer, Share> open = new HashMap<>();
        Function<Integer, Share> opening = partition -> {
            shares.add(new Share(partition, new ArrayList<>()));
            return shares.get(shares.size() - 1);
        };
        batch.watches().forEach(one -> open.computeIfAbsent(partition(List.of(one.key())), opening));
        for (int i = 0; i < batch.lines().size(); i++) {
            Line line = batch.lines().get(i);
            if (isTooLong(line)) {
                served.put(i, new Served(TOO_LONG, false));
                continue;
            }
            int partition =
                    partitions == 1 ? 0 : partition(CommandParts.command(line).keys(line.arguments()));
            open.computeIfAbsent(partition, opening).lines.add(i);
            if (partition == SEVERAL) {
                open.clear();
            }
        }
        return shares;
    }

    private BatchPlan inner(List<WatchedKey> watches, List<Line> lines, Map<Integer, Served> results) {
        return new BatchPlan(batch.with(watches, lines), true, rule, lease, partitions, results);
    }

    /** Runs the steps of the whole batch after its watches, under its locks if it needs them. */
    private Step<Leaderboards, Answer> locked(Supplier<Step<Leaderboards, Answer>> steps) {
        List<Integer> homes = homes();
        if (lease.isHeld() || rule == KeyRule.SPREAD || batch.lines().stream().allMatch(CommandParts::isRead)) {
            return check(batch.watches().isEmpty() ? List.of() : homes).then(steps);
        }
        // The check also finds that a leader has dropped the transaction, whose last lock was late.
        return lease.lock(homes, batch)
                .then(() -> check(homes))
                .then(ready -> steps.get().transform(this::end), why -> lease.unlock(homes, why))
                .transform(lease::forget);
    }

    private Step<Leaderboards, Answer> check(List<Integer> homes) {
        return serve(homes.stream().map(home -> new Share(home, List.of())).toList());
    }

    private List<Integer> homes() {
        return CommandParts.keys(batch)
                .map(key -> partition(List.of(key)))
                .distinct()
                .sorted()
                .toList();
    }

    private Step<Leaderboards, Answer> end(Answer answer) {
        return KeyLease.isInterruption(answer)
                ? resume().transform(any -> Plan.refuse(MarkKeys.INTERRUPTED))
                : lease.unlock(homes(), answer);
    }

    /** Completes a locked transaction, or drops it if it has written nothing. */
    Step<Leaderboards, Answer> resume() {
        return lease.takeOver(homes())
                .then(step -> step == 0 ? Plan.done(Plan.OK) : resume(step))
                .transform(end -> KeyLease.isInterruption(end) ? Plan.done(end) : lease.unlock(homes(), end));
    }

    /** Only deletions and moves write more than once in a step, and both can be repeated. */
    private Step<Leaderboards, Answer> resume(int step) {
        Share last = shares().get(step - 1);
        List<Line> lines = new ArrayList<>(batch.lines());
        int index = last.lines.get(0);
        Line line = lines.get(index);
        if (RunBatch.MOVING.contains(line.name())) {
            // RENAMENX would find its own copy.
            lines.set(index, new Line("RENAME", line.arguments()));
        }
        boolean isWhole = last.partition != SEVERAL || RunBatch.GROWING.contains(line.name());
        return inner(batch.watches(), lines, new TreeMap<>()).serveFrom(isWhole ? step : step - 1);
    }

    /** Serves the shares from an index on, each as a step of the lease. The watches are checked already. */
    private Step<Leaderboards, Answer> serveFrom(int first) {
        List<Share> shares = shares();
        return CommandParts.inTurn(IntStream.range(first, shares.size()).iterator(), index -> {
            lease.beginStep(index + 1);
            return inner(List.of(), batch.lines(), served).serve(shares.get(index));
        });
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
        RunBatch command = new RunBatch(batch.with(
                Stream.concat(
                                lease.watch(),
                                batch.watches().stream()
                                        .filter(one -> partition(List.of(one.key())) == share.partition))
                        .toList(),
                share.lines.stream().map(batch.lines()::get).toList()));
        Route route = Route.of(batch.tenant(), Slots.idIn(batch.tenant(), share.partition, partitions));
        boolean mayStage = !lease.isHeld()
                && command.batch().lines().stream()
                        .anyMatch(line -> RunBatch.isCopy(line) || RunBatch.isDeletion(line));
        return (mayStage ? new StagingPlan(route, command.batch(), isTransaction).begin() : Plan.submit(route, command))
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
        return inner(List.of(), List.of(line), new TreeMap<>())
                .locked(() -> withRights(index, CommandParts.steps(batch.tenant(), line, partitions)));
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
            boolean isOpen = lease.isHeld() && KeyLease.isInterruption(answer);
            served.put(index, new Served(isOpen ? MarkKeys.INTERRUPTED : answer, served.containsKey(index)));
            // A later line may delete the sources of a copy that has failed.
            boolean goesOn = !isTransaction
                    || answer instanceof Rejected
                    || CommandParts.isRead(batch.lines().get(index));
            return Plan.done(goesOn ? Plan.OK : answer);
        });
    }
}
