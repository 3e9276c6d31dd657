package io.windlass.server.simulation.harness;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;

/** Runs many seeds of a simulation, one on each processor, and prints each failure at once. */
public final class SeedRuns {
    private static final long SECOND_RUN_EVERY = 50;
    private static final long LOGGED_EVERY = 5_000;
    private static final double NANOS_PER_HOUR = 3_600e9;

    private final LongFunction<Result> simulation;
    private final long firstSeed;
    private final long seeds;
    private final boolean terminal = Boolean.getBoolean("terminal");
    private final ReentrantLock printing = new ReentrantLock();
    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final DoubleAdder virtualNanos = new DoubleAdder();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong boots = new AtomicLong();

    /**
     * @param simulation runs a seed
     * @param seeds how many there are, counted up from the first
     */
    public SeedRuns(LongFunction<Result> simulation, long firstSeed, long seeds) {
        this.simulation = simulation;
        this.firstSeed = firstSeed;
        this.seeds = seeds;
    }

    /** Returns a seed's failure. One seed in fifty runs twice, and both runs must be identical. */
    public static Result check(LongFunction<Result> simulation, long seed) {
        Result result = simulation.apply(seed);
        if (result.failure().isEmpty() && seed % SECOND_RUN_EVERY == 0) {
            Violation.unless(
                    simulation.apply(seed).hash() == result.hash(), "seed " + seed + " has two different runs");
        }
        return result;
    }

    /** Runs all seeds and prints a summary; true if none failed. */
    public boolean run() throws InterruptedException {
        long start = System.nanoTime();
        Thread[] threads = new Thread[Runtime.getRuntime().availableProcessors()];
        for (int i = 0; i < threads.length; i++) {
            threads[i] = new Thread(this::work, "seeds-" + i);
            threads[i].start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        double hours = (System.nanoTime() - start) / NANOS_PER_HOUR;
        System.err.printf(
                "%s%d events committed in %d lives, %d processor seconds%n",
                terminal ? "\r\033[K" : "",
                events.get(),
                boots.get(),
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toSeconds());
        System.out.printf(
                Locale.ROOT,
                "seeds=%d failed=%d seeds_per_hour=%.0f simulated_hours=%.2f%n",
                seeds,
                failed.get(),
                seeds / hours,
                virtualNanos.sum() / NANOS_PER_HOUR);
        return failed.get() == 0 && done.get() == seeds;
    }

    private void work() {
        for (long i = taken.getAndIncrement(); i < seeds; i = taken.getAndIncrement()) {
            try {
                Result result = check(simulation, firstSeed + i);
                virtualNanos.add((double) result.nanos());
                events.addAndGet(result.events());
                boots.addAndGet(result.boots());
                result.failure().ifPresent(this::tell);
            } catch (AssertionError e) {
                tell(e.getMessage());
            } catch (RuntimeException | Error e) {
                tell("seed " + (firstSeed + i) + " could not run: " + e);
            }
            progress(done.incrementAndGet());
        }
    }

    private void tell(String failure) {
        failed.incrementAndGet();
        printing.lock();
        try {
            System.out.println((terminal ? "\r\033[K" : "") + failure);
        } finally {
            printing.unlock();
        }
    }

    private void progress(long count) {
        if (terminal && count % 10 == 0) {
            System.err.printf("\r%d of %d seeds, %d failed", count, seeds, failed.get());
        } else if (count % LOGGED_EVERY == 0) {
            System.err.printf("%d of %d seeds, %d failed%n", count, seeds, failed.get());
        }
    }
}
