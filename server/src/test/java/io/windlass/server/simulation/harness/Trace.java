package io.windlass.server.simulation.harness;

import java.util.ArrayDeque;
import java.util.List;

/** A record of what happened: a hash of everything, and the newest lines to read. */
public final class Trace implements Pen {
    private static final int LINES = Integer.getInteger("lines", 50);
    private static final long PRIME = 0x100000001b3L;

    private final Scheduler scheduler;
    private final ArrayDeque<Line> lines = new ArrayDeque<>();
    private long hash = 0xcbf29ce484222325L;

    /** An empty trace. */
    public Trace(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    private record Line(long micros, String who, String what) {
        @Override
        public String toString() {
            return micros + " us  " + who + what;
        }
    }

    @Override
    public void add(String what) {
        add("", what);
    }

    /** A pen that prefixes each line with a name. */
    public Pen pen(String who) {
        int own = who.hashCode();
        return what -> {
            hash = (hash ^ own) * PRIME;
            add(who, what);
        };
    }

    /** A hash that is equal for the same events at the same times. */
    public long hash() {
        return hash;
    }

    /** The newest lines. */
    public List<String> lines() {
        return lines.stream().map(Line::toString).toList();
    }

    private void add(String who, String what) {
        long micros = scheduler.now() / 1_000;
        hash = (hash ^ micros) * PRIME;
        hash = (hash ^ what.hashCode()) * PRIME;
        if (lines.size() == LINES) {
            lines.remove();
        }
        lines.add(new Line(micros, who, what));
    }
}
