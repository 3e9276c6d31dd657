package io.windlass.server;

import io.windlass.server.admin.CheckVerb;
import io.windlass.server.admin.ClusterVerbs;
import io.windlass.server.admin.KafkaVerbs;
import io.windlass.server.admin.KeysVerbs;
import io.windlass.server.admin.NewKey;
import io.windlass.server.admin.StatusVerb;
import io.windlass.server.backup.Backup;
import io.windlass.server.backup.RestoreCommand;
import io.windlass.server.cli.Terminal;
import io.windlass.server.cli.VerbRunner;
import io.windlass.server.demo.Demo;
import io.windlass.server.imports.Import;
import io.windlass.server.process.BuildInfo;
import io.windlass.server.replay.ReplayVerb;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * The command {@code windlass}. Its start script runs {@code serve} and {@code await} without this
 * class, which only describes them: a node does not wait for picocli to load.
 */
@Command(
        name = "windlass",
        description =
                "One server for wallets, payments, hotels, leaderboards, friends, places," + " queues and metrics.",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = Verbs.Version.class,
        sortOptions = false,
        abbreviateSynopsis = true,
        synopsisSubcommandLabel = "[VERB]",
        commandListHeading = "Verbs:%n",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {"0:done", "1:failed", "2:wrong arguments or settings", "3:a check found a fault"},
        subcommands = {
            Verbs.Serve.class,
            StatusVerb.class,
            CheckVerb.class,
            KeysVerbs.class,
            ClusterVerbs.class,
            Backup.class,
            RestoreCommand.class,
            ReplayVerb.class,
            Import.class,
            KafkaVerbs.class,
            Demo.class,
            Verbs.Await.class,
            Verbs.Completion.class,
            CommandLine.HelpCommand.class
        })
public final class Verbs {
    private Verbs() {}

    /** Runs a verb and exits the process. */
    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        System.exit(run(new Terminal(out, System.err, System.getenv()), List.of(arguments)));
    }

    /** Runs a verb and returns its exit code. */
    public static int run(Terminal terminal, List<String> arguments) {
        try (terminal) {
            return parser(terminal).execute(arguments.toArray(String[]::new));
        }
    }

    /** The parser of all verbs. */
    public static CommandLine parser(Terminal terminal) {
        return VerbRunner.parser(new Verbs(), terminal);
    }

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {BuildInfo.OWN.toString()};
        }
    }

    @Command(
            name = "serve",
            description = {
                "Runs one node in the foreground; this is the default verb.",
                "It prints \"ready\" and its address when it serves, stops cleanly on SIGTERM,",
                "and reads http.keys again on SIGHUP. It exits with 3 if the heap runs out."
            })
    static final class Serve {
        @Option(
                names = "--settings",
                paramLabel = "FILE",
                description = "as the first option: the settings, in place of conf/windlass.yaml")
        Path file;

        @Option(names = "--set", paramLabel = "KEY=VALUE", description = "overrides a setting")
        Map<String, String> assignments;

        @Option(
                names = NewKey.ARGUMENT,
                arity = "0..2",
                hideParamSyntax = true,
                paramLabel = "[TENANT [GRANTS]]",
                description = "prints a new key for http.keys, and starts nothing")
        List<String> newKey;
    }

    @Command(name = "await", description = "Repeats a command until its output has a text.")
    static final class Await {}

    @Command(
            name = "completion",
            description = {
                "Prints a script that completes verbs and options in bash and zsh.",
                "Load it with: source <(windlass completion)"
            })
    static final class Completion implements Runnable {
        @Spec
        CommandSpec spec;

        @Override
        public void run() {
            CommandLine all = spec.root().commandLine();
            all.getOut().println(AutoComplete.bash(all.getCommandName(), all));
        }
    }
}
