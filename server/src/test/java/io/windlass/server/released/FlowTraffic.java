package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.production.MainFlow;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs one flow again and again, each time with a new id and at the next node. As a client should,
 * it repeats a run that got no answer or a temporary refusal; any other refusal ends it.
 */
final class FlowTraffic {
    /** The runs of a phase; so few that no tenant's limit of objects is reached. */
    private static final int RUNS_AHEAD = 6;

    private static final Executor AFTER_A_PAUSE =
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, task -> new Thread(task, "traffic").start());

    private final MainFlow flow;
    private final Supplier<List<Client>> nodes;
    private final Predicate<MainFlow.Refused> isTemporary;
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicInteger done = new AtomicInteger();
    private final AtomicInteger refusedForFormat = new AtomicInteger();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private int doneBefore;
    private int refusedBefore;
    private volatile int runsMax = RUNS_AHEAD;
    private volatile boolean isStopping;
    private volatile String last = "no failure";

    /** Starts the traffic; {@code nodes} supplies those that have the flow's routes now. */
    FlowTraffic(MainFlow flow, Supplier<List<Client>> nodes, Predicate<MainFlow.Refused> isTemporary) {
        this.flow = flow;
        this.nodes = nodes;
        this.isTemporary = isTemporary;
        AFTER_A_PAUSE.execute(this::attempt);
    }

    MainFlow flow() {
        return flow;
    }

    /** The ids of the runs that were acknowledged in full. */
    List<String> acknowledged() {
        return IntStream.range(0, done.get()).mapToObj(this::id).toList();
    }

    /**
     * Begins a phase of the test: counts runs and refusals from here, and lets more runs follow.
     */
    void beginPhase() {
        doneBefore = done.get();
        refusedBefore = refusedForFormat.get();
        runsMax = doneBefore + RUNS_AHEAD;
    }

    /** Waits until a run that began in this phase has been acknowledged. */
    void awaitRun() {
        await(() -> done.get() >= doneBefore + 2);
    }

    /** Waits until a run that began in this phase has been told to finish the upgrade. */
    void awaitRefusal() {
        await(() -> refusedForFormat.get() >= refusedBefore + 2);
    }

    /** Ends the traffic after the current attempt; fails if an answer was wrong. */
    void stop() {
        isStopping = true;
        ended.join();
    }

    private void await(BooleanSupplier hasProgressed) {
        Await.untilAsserted(() -> {
            ended.getNow(null);
            assertTrue(hasProgressed.getAsBoolean(), () -> flow + " is stuck: " + last);
        });
    }

    private void attempt() {
        try {
            List<Client> able = nodes.get();
            if (!able.isEmpty() && done.get() < runsMax) {
                flow.run(able.get(attempts.getAndIncrement() % able.size()), id(done.get()));
                done.incrementAndGet();
            }
        } catch (AssertionError | RuntimeException failure) {
            last = failure.toString();
            if (!isRetryable(failure)) {
                ended.completeExceptionally(new AssertionError(flow + ": " + last, failure));
                return;
            }
            if (last.contains("POST /v1/cluster/format")) {
                refusedForFormat.incrementAndGet();
            }
        }
        if (isStopping) {
            ended.complete(null);
        } else {
            AFTER_A_PAUSE.execute(this::attempt);
        }
    }

    private boolean isRetryable(Throwable failure) {
        return failure instanceof MainFlow.Refused refused
                ? isTemporary.test(refused)
                : failure.getCause() instanceof IOException;
    }

    private String id(int run) {
        return flow.name().toLowerCase(Locale.ROOT) + run;
    }
}
