package io.windlass.server.chaos;

import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Sends a transfer every 10 ms, whether or not the last one has its answer. Thread-safe. */
final class Payers implements AutoCloseable {
    private static final int PERIOD_MILLIS = 10;

    private final Client http;
    private final Books books = new Books();
    private final Salaries salaries = new Salaries(books);
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final List<CompletableFuture<?>> sent = new ArrayList<>();
    private final List<Long> latencies = new ArrayList<>();
    private final Future<?> ticks;

    Payers(Client http) {
        this.http = http;
        salaries.openAccounts(http);
        this.ticks = clock.scheduleAtFixedRate(this::pay, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized void pay() {
        Order order = salaries.next();
        long began = System.nanoTime();
        sent.add(http.startPost(Bodies.TRANSFER_PATH, order.body())
                .thenAccept(got -> answered(order, got, System.nanoTime() - began)));
    }

    private synchronized void answered(Order order, Got got, long nanos) {
        books.take(order, got);
        latencies.add(nanos);
    }

    /** The answers since the last {@link #takeP99Micros}. */
    synchronized int answers() {
        return latencies.size();
    }

    /** The 99th percentile of the latency since the last call. */
    synchronized long takeP99Micros() {
        List<Long> sorted = latencies.stream().sorted().toList();
        latencies.clear();
        return sorted.get(sorted.size() * 99 / 100) / 1_000;
    }

    /** Stops, and compares every answer with the node. A refusal is a finding too. */
    Books audit() {
        ticks.cancel(false);
        List<CompletableFuture<?>> all;
        synchronized (this) {
            clock.shutdown();
            all = List.copyOf(sent);
        }
        all.forEach(CompletableFuture::join);
        books.compareAmongOthers(Seen.of(http, books.accounts(), books.orders()));
        return books;
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
