package io.windlass.edge.cluster.relay;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.MemoryPool;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Runs the tasks of other nodes, and keeps their results until these are fetched. Used on one loop.
 */
public final class RelayDesk {
    private static final byte[] NOT_THERE = {};

    /** Half the timeout of a call between nodes. */
    static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A task for whose result nobody has asked so long is dropped. */
    static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The memory of a running task beside its bytes. */
    private static final int TASK_BYTES = 512;

    private final MemoryPool memory;
    private final Runner runner;
    private final LongSupplier clock;
    private final Map<Key, Job> jobs = new HashMap<>();

    private record Key(String node, long number) {}

    /** Starts tasks. */
    @FunctionalInterface
    public interface Runner {
        /**
         * Starts a task, and returns the action that ends its wait; empty if it cannot run here.
         *
         * @param onResult called once on the desk's loop; with nothing after a bug
         */
        Optional<Runnable> start(int partition, byte[] task, Consumer<Optional<byte[]>> onResult);
    }

    /**
     * Creates an idle desk.
     *
     * @param memory counts running tasks, and results of several parts
     * @param clock monotonic nanoseconds
     */
    public RelayDesk(MemoryPool memory, Runner runner, LongSupplier clock) {
        this.memory = memory;
        this.runner = runner;
        this.clock = clock;
    }

    /** Serves one step; {@code source} is behind the request's header. */
    public void serve(String node, int partition, Source source, Consumer<byte[]> onAnswer) {
        int step = source.u8();
        Key key = new Key(node, source.u64());
        Job job = jobs.get(key);
        if (step == RelayWire.START && job == null) {
            new Job(key).start(partition, source.raw(source.remaining()), onAnswer);
        } else if (step == RelayWire.MORE && job != null) {
            job.await(onAnswer);
        } else {
            onAnswer.accept(NOT_THERE);
            if (step == RelayWire.HURRY && job != null) {
                job.hurry.run();
            }
        }
    }

    /**
     * Answers the calls that have waited long, and drops abandoned tasks. Called about once a
     * second.
     */
    public void tick() {
        long now = clock.getAsLong();
        for (Job job : List.copyOf(jobs.values())) {
            if (job.caller.isPresent() && now - job.sinceNanos >= HOLD_NANOS) {
                job.answer(new byte[] {RelayWire.PENDING});
            } else if (job.caller.isEmpty() && now - job.sinceNanos >= LEASE_NANOS) {
                job.end();
                job.hurry.run();
            }
        }
    }

    private final class Job {
        private final Key key;
        private Runnable hurry = () -> {};
        private Optional<Consumer<byte[]>> caller = Optional.empty();
        private Optional<ByteBuffer> result = Optional.empty();
        private int failure;
        private long sinceNanos;
        private long heldBytes;
        private boolean hasEnded;

        Job(Key key) {
            this.key = key;
        }

        void start(int partition, byte[] task, Consumer<byte[]> onAnswer) {
            if (!hold(TASK_BYTES + task.length)) {
                onAnswer.accept(new byte[] {RelayWire.BUSY});
                return;
            }
            jobs.put(key, this);
            await(onAnswer);
            runner.start(partition, task, this::done).ifPresentOrElse(action -> hurry = action, () -> {
                end();
                answer(NOT_THERE);
            });
        }

        void await(Consumer<byte[]> onAnswer) {
            caller = Optional.of(onAnswer);
            sinceNanos = clock.getAsLong();
            goOn();
        }

        private void done(Optional<byte[]> bytes) {
            if (hasEnded) {
                return;
            }
            if (bytes.isEmpty()) {
                failure = RelayWire.FAILED;
            } else if (bytes.get().length > RelayWire.PART_BYTES && !hold(bytes.get().length)) {
                failure = RelayWire.BUSY;
            } else {
                result = bytes.map(ByteBuffer::wrap);
            }
            goOn();
        }

        private void goOn() {
            if (caller.isPresent() && failure != 0) {
                end();
                answer(new byte[] {(byte) failure});
            } else if (caller.isPresent() && result.isPresent()) {
                ByteBuffer rest = result.get();
                byte[] part = new byte[Math.min(rest.remaining(), RelayWire.PART_BYTES)];
                if (!rest.get(part).hasRemaining()) {
                    end();
                }
                answer(new Sink(1 + Integer.BYTES + part.length)
                        .u8(RelayWire.PART)
                        .u32(rest.capacity())
                        .raw(part)
                        .array());
            }
        }

        private void answer(byte[] answer) {
            Optional<Consumer<byte[]>> waiting = caller;
            caller = Optional.empty();
            sinceNanos = clock.getAsLong();
            waiting.ifPresent(onAnswer -> onAnswer.accept(answer));
        }

        private boolean hold(long bytes) {
            boolean fits = memory.tryAcquire(bytes);
            heldBytes += fits ? bytes : 0;
            return fits;
        }

        private void end() {
            hasEnded = true;
            jobs.remove(key);
            memory.release(heldBytes);
            heldBytes = 0;
        }
    }
}
