package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BenchException;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;

/** {@code scripts/bench}. Exit codes: 0 success, 1 the measurement failed, 2 invalid options. */
@Command(
        name = "scripts/bench",
        description = "Measures a node; prints key=value lines.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "Commands that compare, and start their peers themselves:%n",
        footer = {
            "  report        Every system beside its peers; writes perf/results/current.md.",
            "  against       The main paths beside those of another commit.",
            "  leaderboard   Sorted sets beside Redis.",
            "  jobs          Workers of the queue beside BullMQ.",
            "  queue         The message queue beside Kafka.",
            "  queue-ids     The memory of the queue after many messages with ids.",
            "  fetches       The processor time for a fetched MB, beside Kafka.",
            "  metrics       Remote write and queries beside Prometheus and VictoriaMetrics.",
            "  sample-bytes  The bytes on disk for a sample, beside the same two.",
            "  last-room     The last rooms of a night beside PostgreSQL.",
            "  two-stores    Four ways of a transfer between PostgreSQL and Redis.",
            "  placement     Six nodes against three.",
            "Each command has --help. JDK_MAJOR=25 measures on that JDK."
        },
        subcommands = {
            TransfersCommand.class,
            CrossingCommand.class,
            CurveCommand.class,
            ReplayCommand.class,
            HistoryCommand.class,
            MonthEndCommand.class,
            WatchersCommand.class,
            EmptyCommand.class,
            OverloadCommand.class,
            PausesCommand.class,
            SplitCommand.class,
            FailoverCommand.class,
            ElectionsCommand.class,
            LiveCommand.class,
            NearbyFriendsCommand.class,
            SocketsCommand.class,
            ScoresCommand.class,
            SamplesCommand.class,
            WeekCommand.class,
            SearchCommand.class,
            PaymentsCommand.class,
            RoomsCommand.class,
            DeliveriesCommand.class,
            NightsCommand.class,
            SizesCommand.class
        })
public final class Bench implements Runnable {
    private Bench() {}

    /** Runs one measurement. */
    public static void main(String[] arguments) {
        System.exit(execute(arguments));
    }

    @Command(
            name = "serial",
            description = {
                "Runs the commands of standard input, one a line, in one JVM, which stays warm.",
                "The output of each ends with exit=CODE."
            },
            mixinStandardHelpOptions = true)
    void serial() {
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> System.out.println("exit=" + execute(line.split(" ", -1))));
    }

    private static int execute(String[] arguments) {
        CommandLine line = new CommandLine(new Bench());
        // The list of commands shows the first line of a description, so a line is a sentence.
        for (CommandLine command : line.getSubcommands().values()) {
            UsageMessageSpec usage = command.getCommandSpec().usageMessage();
            usage.description(String.join(" ", usage.description()).split("(?<=[^.]\\.) ", -1));
        }
        line.setExecutionExceptionHandler((problem, command, parsed) -> {
            if (!(problem instanceof BenchException)) {
                throw problem;
            }
            System.err.println("scripts/bench: " + problem.getMessage());
            return 1;
        });
        return line.execute(arguments);
    }

    @Override
    public void run() {
        CommandLine.usage(this, System.err);
    }
}
