package io.windlass.server.cli;

import io.vertx.core.json.JsonObject;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * A verb of the command {@code windlass}. It ends with 0 by returning, with 1 by an {@link
 * IOException}, with 2 by a {@code SettingsException}, and with any code by a {@link VerbFailure}.
 */
public abstract class Subcommand implements Callable<Integer> {
    @Option(names = "--json", scope = ScopeType.INHERIT, description = "print results as JSON, an object in each line")
    private boolean isJson;

    private Terminal terminal;

    /** Does the work. */
    protected abstract void run() throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        run();
        return ExitCode.DONE.number();
    }

    void attach(Terminal streams) {
        terminal = streams;
    }

    protected final Terminal terminal() {
        return terminal;
    }

    protected final boolean isJson() {
        return isJson;
    }

    /** Creates a progress bar, which is drawn only on a terminal. */
    protected final ProgressBar bar() {
        return ProgressBar.onTerminal(terminal.err());
    }

    /** Prints a result: {@code json} for programs, {@code text} for people. */
    protected final void print(JsonObject json, String text) {
        terminal.out().println(isJson ? json.encode() : text);
    }

    /** Prints a result whose form for people is a line of {@code key=value} pairs. */
    protected final void print(JsonObject json) {
        print(json, pairs(json));
    }

    /** The members as {@code key=value}, separated by spaces. */
    public static String pairs(JsonObject json) {
        return json.getMap().entrySet().stream()
                .map(member -> member.getKey() + "=" + member.getValue())
                .collect(Collectors.joining(" "));
    }

    /** A failure for arguments that do not go together. */
    protected static VerbFailure usage(String sentence) {
        return new VerbFailure(ExitCode.USAGE, sentence);
    }
}
