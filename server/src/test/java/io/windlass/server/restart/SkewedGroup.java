package io.windlass.server.restart;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.server.simulation.harness.SimulatedPlans;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/** Three partitions whose clocks differ, with a network between them and their clients that delays messages. */
final class SkewedGroup {
    static final int LOGS = 3;
    static final int MILLI = 1_000_000;

    final VirtualTime time = new VirtualTime();
    final List<Machine> machines = new ArrayList<>();
    private final Random random;
    private final List<Feature<?>> features;

    SkewedGroup(Random random, List<Feature<?>> features) {
        this.random = random;
        this.features = features;
    }

    /** Ends the processes, if any run, and starts new ones on {@code disk}. */
    void start(Disk disk, long snapshotEvents) {
        time.clear();
        machines.clear();
        for (int number = 1; number <= LOGS; number++) {
            machines.add(new Machine(disk, new Limits.State(1L << 40, snapshotEvents, 1L << 40), features)
                    .startAs(number, time, random.nextInt(400 * MILLI)));
        }
        time.until(
                () -> machines.stream().allMatch(machine -> machine.partition().isLeading() || machine.hasFailed()));
        for (Machine machine : machines) {
            if (machine.hasFailed()) {
                throw new AssertionError(machine.notes());
            }
        }
        features.forEach(this::serve);
    }

    void pass(int millis) {
        long end = time.monotonicNanos() + (long) millis * MILLI;
        time.until(() -> time.monotonicNanos() >= end);
    }

    <S> S rows(Feature<S> feature, int log) {
        return machines.get(log).partition().committed(feature);
    }

    /** Does the work of leaders. */
    private <S> void serve(Feature<S> feature) {
        for (int log = 0; log < LOGS; log++) {
            Route here = Route.at(log);
            S rows = rows(feature, log);
            OptionalParts.due(feature, rows, Deadlines.at(time.epochNanos()))
                    .forEach(due -> submit(feature, here, due, any -> {}));
            OptionalParts.sharedChanges(feature, rows(feature, 0), SharingFeature.sharedNumberOf(feature, rows))
                    .forEach(change -> submit(feature, here, change, any -> {}));
            OptionalParts.errands(feature, rows)
                    .forEach(errand -> submit(feature, errand.to(), errand.command(), reply -> {
                        if (reply.isAccepted()) {
                            submit(feature, errand.from(), errand.then(), any -> {});
                        }
                    }));
        }
        time.schedule(() -> serve(feature), 30 * MILLI);
    }

    private <S> void submit(Feature<S> feature, Route route, Command<S> command, Consumer<Reply> then) {
        deliver(route, machine -> machine.submit(feature, command, then));
    }

    private <S> void submit(Feature<S> feature, Verb.Intent<S> intent, Consumer<Reply> then) {
        intent.spread()
                .ifPresentOrElse(
                        plan -> run(feature, plan.apply(1), then),
                        () -> submit(feature, intent.route(), intent.command(), then));
    }

    private void deliver(Route route, Consumer<Machine> task) {
        time.schedule(() -> task.accept(machines.get(route.partition(LOGS).orElseThrow())), random.nextInt(20 * MILLI));
    }

    <S> void run(Feature<S> feature, Verb.Asking<S> plan, Consumer<Reply> then) {
        new SimulatedPlans<S>(
                        LOGS,
                        (one, next) -> deliver(
                                one.route(), machine -> machine.partition().ask(feature, one.question(), next)),
                        (one, next) -> submit(feature, one, next))
                .run(plan, then);
    }

    <S> void call(Feature<S> feature, String words, Map<String, Object> fields, Consumer<Reply> then) {
        var endpoint = feature.endpoints().stream()
                .filter(one -> words.equals(one.method() + " " + one.path()))
                .findFirst()
                .orElseThrow();
        var request = good(
                ReadRequest.read(0, SharingFeature.sharedOf(feature, rows(feature, 0)), endpoint.fields(), fields));
        if (endpoint.verb() instanceof Verb.Submit<S> submit) {
            submit(feature, good(submit.reader().read(request)), then);
        } else if (endpoint.verb() instanceof Verb.Ask<S> ask) {
            run(feature, good(ask.reader().read(request)), then);
        } else {
            run(feature, good(((Verb.Run<S>) endpoint.verb()).reader().read(request)), then);
        }
    }

    /** Makes a call that must succeed, and returns the members of its answer. */
    Map<String, Object> ask(Feature<?> feature, String words, Map<String, Object> fields) {
        return Members.of(((Answer.Accepted)
                        await(then -> call(feature, words, fields, then)).answer())
                .document());
    }

    Reply await(Consumer<Consumer<Reply>> request) {
        List<Reply> replies = new ArrayList<>();
        request.accept(replies::add);
        time.until(() -> !replies.isEmpty());
        return replies.get(0);
    }

    static <T> T good(Read<T> read) {
        if (read instanceof Read.Good<T> good) {
            return good.value();
        }
        throw new AssertionError(read);
    }
}
