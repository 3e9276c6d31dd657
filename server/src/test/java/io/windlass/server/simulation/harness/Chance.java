package io.windlass.server.simulation.harness;

import io.windlass.kernel.ports.Entropy;
import java.util.List;
import java.util.SplittableRandom;

/** The random numbers of one run, derived from its seed. */
public final class Chance implements Entropy {
    private final SplittableRandom random;

    /** Creates a generator; the same seed gives the same numbers. */
    public Chance(long seed) {
        this(new SplittableRandom(seed));
    }

    private Chance(SplittableRandom random) {
        this.random = random;
    }

    /** An independent generator, so that its draws do not shift those of this one. */
    public Chance fork() {
        return new Chance(random.split());
    }

    @Override
    public long next() {
        return random.nextLong();
    }

    /** From {@code low} to {@code high}, both included. */
    public int between(int low, int high) {
        return random.nextInt(low, high + 1);
    }

    /** A random duration up to the given nanoseconds. */
    public long nanos(long max) {
        return random.nextLong(max + 1);
    }

    /** True with the given probability in percent. */
    public boolean percent(int percent) {
        return random.nextInt(100) < percent;
    }

    /** A random element. */
    public <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
