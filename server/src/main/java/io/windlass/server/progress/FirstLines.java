package io.windlass.server.progress;

import java.io.PrintStream;

/** Prints the first 20 lines of a kind, then one line that says so, and counts all. Thread-safe. */
public final class FirstLines {
    private static final int SHOWN_MAX = 20;

    private final PrintStream out;
    private final String ending;
    private long count;

    public FirstLines(PrintStream out, String ending) {
        this.out = out;
        this.ending = ending;
    }

    public synchronized void add(String line) {
        count++;
        if (count <= SHOWN_MAX + 1) {
            out.println(count <= SHOWN_MAX ? line : ending);
        }
    }

    public synchronized long count() {
        return count;
    }
}
