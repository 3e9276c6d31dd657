package io.windlass.server.simulation.harness;

import io.windlass.kernel.ports.Loop;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/** One thread of a simulated process: in order, each task after a drawn delay, until it dies. */
final class SimulatedLoop implements Loop {
    private final Scheduler scheduler;
    private final Chance chance;
    private final long delayMaxNanos;
    private final Machine machine;
    private final BooleanSupplier alive;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private long busyUntil;
    private long stalledUntil;

    SimulatedLoop(Scheduler scheduler, Chance chance, long delayMaxNanos, Machine machine, BooleanSupplier alive) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.delayMaxNanos = delayMaxNanos;
        this.machine = machine;
        this.alive = alive;
    }

    /**
     * The parts that the threads of a machine share.
     *
     * @param clock what timers go by
     * @param pace when they get to run
     */
    record Machine(SimulatedClock clock, Pace pace) {}

    /** Suspends only this thread. */
    void stall(long nanos) {
        stalledUntil = scheduler.now() + nanos;
    }

    @Override
    public void execute(Runnable task) {
        long delay = chance.nanos(delayMaxNanos) * machine.pace().slowness();
        busyUntil = Math.max(busyUntil, scheduler.now() + delay);
        waiting.add(task);
        scheduler.at(busyUntil, this::next);
    }

    @Override
    public void schedule(Runnable task, long delayNanos) {
        scheduler.after(machine.clock().lasts(delayNanos), () -> {
            if (alive.getAsBoolean()) {
                execute(task);
            }
        });
    }

    private void next() {
        if (!alive.getAsBoolean()) {
            return;
        }
        long wakesAt = Math.max(stalledUntil, machine.pace().wakesAt());
        if (wakesAt > scheduler.now()) {
            scheduler.at(wakesAt, this::next);
        } else {
            waiting.remove().run();
        }
    }
}
