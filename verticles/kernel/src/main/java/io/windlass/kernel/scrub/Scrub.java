package io.windlass.kernel.scrub;

import io.windlass.base.retry.Backoff;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks files one at a time and at a limited rate, and has the damaged ones repaired. A round reads all files if that
 * is due, and otherwise those that are known to be damaged. Used on one loop that may wait for the disk.
 */
public final class Scrub {
    /** The interval of a scrub that is switched off. */
    private static final long NEVER = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(Scrub.class);

    /** The pause between rounds, which begins again after each new damage. */
    private static final Backoff PAUSE = new Backoff(1_000, 60_000);

    private static final int CALM_ROUNDS = 7;

    /** The rest after a step, which holds the rate at about 64 MB/s. */
    private static final long STEP_NANOS = 2_000_000;

    private final ReadableDisk disk;
    private final Loop loop;
    private final List<FileKind> kinds;
    private final long intervalNanos;
    private final Owner owner;
    private final Set<String> damaged = new TreeSet<>();
    private final ArrayDeque<String> left = new ArrayDeque<>();
    private FileCheck open = FileCheck.DONE;
    private Runnable onEnd;
    private long dueNanos = Long.MIN_VALUE;
    private int calmRounds = CALM_ROUNDS;
    private volatile boolean isClosed;

    /** The owner of the files. Called on the loop of the scrub. */
    public interface Owner {
        List<String> paths() throws IOException;

        /** Repairs a file or begins to, and runs {@code then} on any thread. */
        void repair(FileKind kind, String path, String damage, Runnable then) throws IOException;

        /** A damaged file is sound again, or gone. */
        default void repaired(String path) {}
    }

    private interface Work {
        void run() throws IOException;
    }

    public Scrub(ReadableDisk disk, Loop loop, List<FileKind> kinds, long intervalNanos, Owner owner) {
        this.disk = disk;
        this.loop = loop;
        this.kinds = kinds;
        this.intervalNanos = intervalNanos;
        this.owner = owner;
    }

    /** Runs a round; the last one must have ended. */
    public void round(long nowNanos, Runnable then) {
        onEnd = then;
        calmRounds = Math.min(CALM_ROUNDS, calmRounds + 1);
        later(() -> {
            boolean isDue = intervalNanos != NEVER && nowNanos >= dueNanos;
            List<String> paths = owner.paths();
            damaged.retainAll(Set.copyOf(paths));
            paths.stream()
                    .filter(path -> isDue || damaged.contains(path) || path.endsWith(FileKind.LOSS))
                    .forEach(left::add);
            dueNanos = isDue ? nowNanos + intervalNanos : dueNanos;
            next();
        });
    }

    /** The time until the next round. */
    public long pauseNanos() {
        return Math.min(intervalNanos, PAUSE.nanos(calmRounds));
    }

    /** The paths of the files that wait for a repair. */
    public Set<String> damaged() {
        return Collections.unmodifiableSet(damaged);
    }

    /** Notes damage, which the next round checks again. */
    public void report(String path, String damage) {
        if (damaged.add(path)) {
            calmRounds = 1;
            LOG.error("a file is damaged: {}", damage);
        }
    }

    /** Ends the round. Any thread. */
    public void close() {
        isClosed = true;
        loop.execute(this::release);
    }

    private void next() throws IOException {
        while (!left.isEmpty()) {
            String path = left.remove();
            Optional<FileKind> kind = FileKind.of(kinds, path);
            if (kind.isPresent()) {
                new Visit(kind.get(), path).begin();
                return;
            }
        }
        onEnd.run();
    }

    private void later(Work work) {
        loop.schedule(
                () -> {
                    try {
                        if (!isClosed) {
                            work.run();
                        }
                    } catch (IOException | RuntimeException e) {
                        release();
                        LOG.warn("a file could not be checked or repaired: {}", e.toString());
                        later(this::next);
                    }
                },
                STEP_NANOS);
    }

    private void release() {
        try {
            open.close();
        } catch (IOException e) {
            LOG.warn("a checked file could not be closed: {}", e.toString());
        }
        open = FileCheck.DONE;
    }

    /** The checks of one file, with one repair between them. */
    private final class Visit {
        private final FileKind kind;
        private final String path;
        private int reads;

        Visit(FileKind kind, String path) {
            this.kind = kind;
            this.path = path;
        }

        void begin() throws IOException {
            reads++;
            try {
                open = kind.check().open(disk, path);
            } catch (IOException failure) {
                failed(failure);
                return;
            }
            step();
        }

        private void step() throws IOException {
            try {
                if (open.step().run()) {
                    later(this::step);
                } else {
                    sound();
                }
            } catch (IOException failure) {
                failed(failure);
            }
        }

        private void sound() {
            release();
            if (damaged.remove(path)) {
                LOG.warn("{} is no longer damaged", path);
                owner.repaired(path);
            }
            later(Scrub.this::next);
        }

        private void failed(IOException failure) throws IOException {
            release();
            Optional<String> damage = FileKind.judge(disk, path, failure);
            if (damage.isEmpty()) {
                sound();
            } else if (reads < FileKind.READS) {
                later(this::begin);
            } else if (reads == FileKind.READS) {
                report(path, damage.get());
                owner.repair(kind, path, damage.get(), () -> later(this::begin));
            } else {
                later(Scrub.this::next);
            }
        }
    }
}
