package io.windlass.server.cli;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The streams and variables of one run of the command. Not thread-safe. */
public final class Terminal implements AutoCloseable {
    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> variables;
    private final List<Runnable> cleanups = new ArrayList<>();

    public Terminal(PrintStream out, PrintStream err, Map<String, String> variables) {
        this.out = out;
        this.err = err;
        this.variables = variables;
    }

    /** The stream for results. */
    public PrintStream out() {
        return out;
    }

    /** The stream for progress and trouble. */
    public PrintStream err() {
        return err;
    }

    public Map<String, String> variables() {
        return variables;
    }

    /** The value of an environment variable, unless it is empty. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).filter(value -> !value.isEmpty());
    }

    /** Runs {@code cleanup} when the verb has ended. */
    public void atEnd(Runnable cleanup) {
        cleanups.add(cleanup);
    }

    @Override
    public void close() {
        cleanups.forEach(Runnable::run);
        out.flush();
        err.flush();
    }
}
