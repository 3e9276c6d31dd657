package io.windlass.server.progress;

import java.io.PrintStream;

/** A progress bar on a terminal. Not thread-safe. */
public final class ProgressBar {
    /** Set by the scripts when output goes to a terminal, which not all JVM versions can detect. */
    private static final String TERMINAL = "windlass.terminal";

    private static final int WIDTH = 30;
    private static final int PERCENT = 100;

    private final PrintStream terminal;
    private final boolean shown;
    private String nameShown = "";
    private long percentShown = -1;

    /**
     * @param shown false to print nothing
     */
    ProgressBar(PrintStream terminal, boolean shown) {
        this.terminal = terminal;
        this.shown = shown;
    }

    /** Creates a bar that is shown only on a terminal. */
    public static ProgressBar onTerminal(PrintStream terminal) {
        return new ProgressBar(terminal, hasTerminal());
    }

    /** Whether standard error is a terminal. */
    public static boolean hasTerminal() {
        return Boolean.getBoolean(TERMINAL);
    }

    /** Shows {@code done} out of {@code of}, capped at 100 %. */
    public void show(String name, long done, long of) {
        long percent = of == 0 ? PERCENT : Math.min(PERCENT, done * PERCENT / of);
        if (!shown || (percent == percentShown && name.equals(nameShown))) {
            return;
        }
        nameShown = name;
        percentShown = percent;
        terminal.print("\r" + draw(name, done, of) + percent + " %");
        if (percent == PERCENT) {
            terminal.println();
        }
        terminal.flush();
    }

    /** The name and the bar, for a caller that adds its own figures. */
    public static String draw(String name, long done, long of) {
        int full = of == 0 ? WIDTH : (int) Math.min(WIDTH, done * WIDTH / of);
        return name + " [" + "#".repeat(full) + ".".repeat(WIDTH - full) + "] ";
    }
}
