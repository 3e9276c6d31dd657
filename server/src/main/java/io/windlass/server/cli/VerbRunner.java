package io.windlass.server.cli;

import io.windlass.server.settings.SettingsException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs a command line, and turns each failure into a last line and an exit code. */
public final class VerbRunner {
    private static final int HELP_COLUMNS = 100;

    private VerbRunner() {}

    private static void attach(CommandLine verb, Terminal terminal) {
        if (verb.getCommand() instanceof Subcommand own) {
            own.attach(terminal);
        }
        verb.getSubcommands().values().forEach(below -> attach(below, terminal));
    }

    /** The parser of a picocli command whose verbs print to {@code terminal}. */
    public static CommandLine parser(Object command, Terminal terminal) {
        CommandLine parser = new CommandLine(command);
        attach(parser, terminal);
        return parser.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOverwrittenOptionsAllowed(true)
                .setExpandAtFiles(false)
                .setUsageHelpWidth(HELP_COLUMNS)
                .setParameterExceptionHandler(VerbRunner::misused)
                .setExecutionExceptionHandler(VerbRunner::failed);
    }

    private static int misused(ParameterException problem, String[] arguments) {
        CommandLine verb = problem.getCommandLine();
        UnmatchedArgumentException.printSuggestions(problem, verb.getErr());
        String help = verb.getCommandSpec().qualifiedName() + " --help";
        return end(verb, ExitCode.USAGE, problem.getMessage() + "; " + help + " shows the usage");
    }

    private static int failed(Exception problem, CommandLine verb, ParseResult parsed) throws Exception {
        Exception cause = problem instanceof UncheckedIOException io ? io.getCause() : problem;
        if (cause instanceof VerbFailure failure) {
            return end(verb, failure.code(), failure.getMessage());
        }
        if (cause instanceof SettingsException) {
            return end(verb, ExitCode.USAGE, cause.getMessage());
        }
        if (cause instanceof IOException) {
            // The message of the JDK's exceptions for files is often a path alone.
            boolean isBare = cause.getMessage() == null || cause instanceof FileSystemException;
            return end(verb, ExitCode.FAILED, isBare ? cause.toString() : cause.getMessage());
        }
        throw problem;
    }

    private static int end(CommandLine verb, ExitCode code, String lastLine) {
        verb.getOut().flush();
        verb.getErr().println("windlass: " + lastLine);
        return code.number();
    }
}
