package io.windlass.server.chaos.storm;

import io.windlass.edge.store.Daemons;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.production.ProductionCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Another tenant, who pays and freezes an account, and an operator's checks. None of them retries. Thread-safe. */
final class Bystander implements AutoCloseable {
    private static final int TENANT = 2;
    private static final int PAUSE_MILLIS = 100;
    private static final int ROUNDS_PER_SCRAPE = 10;

    private final Client tenant;
    private final Client operator;
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("bystander"));
    private final List<String> refusals = new ArrayList<>();
    private long longestNanos;
    private int rounds;

    /** The requests that were not served, and the longest wait for an answer. */
    record Experience(List<String> refusals, long longestMillis) {}

    Bystander(ProductionCluster cluster) {
        Client patient = cluster.client(1, TENANT);
        patient.put("/v1/accounts/bank", Bodies.unstriped()).expect(201);
        patient.put("/v1/accounts/ann", Bodies.account("customer")).expect(201);
        this.tenant = patient.plain();
        this.operator = cluster.client(1, ProductionCluster.OPERATOR).plain();
        var _ = clock.scheduleWithFixedDelay(this::round, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void round() {
        String id = "t" + rounds++;
        ask("transfer", () -> tenant.post("/v1/transfers", Bodies.transfer("bank", "ann", "1.00", id)));
        ask("readiness", () -> operator.get("/health/ready"));
        if (rounds % ROUNDS_PER_SCRAPE == 0) {
            ask("meters", () -> operator.get("/metrics"));
            ask("freeze", () -> tenant.post("/v1/accounts/ann/freeze", "{\"direction\":\"debit\"}"));
            ask("unfreeze", () -> tenant.post("/v1/accounts/ann/unfreeze", "{}"));
        }
    }

    private void ask(String name, Supplier<Got> request) {
        long began = System.nanoTime();
        try {
            Got got = request.get();
            note(began, got.status() == 200 ? List.of() : List.of(name + ": " + got.body()));
        } catch (AssertionError silence) {
            note(began, List.of(name + ": " + silence.getCause()));
        }
    }

    private synchronized void note(long beganNanos, List<String> refused) {
        longestNanos = Math.max(longestNanos, System.nanoTime() - beganNanos);
        refusals.addAll(refused);
    }

    /** The experience since the last call. */
    synchronized Experience take() {
        Experience experience = new Experience(List.copyOf(refusals), TimeUnit.NANOSECONDS.toMillis(longestNanos));
        refusals.clear();
        longestNanos = 0;
        return experience;
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
