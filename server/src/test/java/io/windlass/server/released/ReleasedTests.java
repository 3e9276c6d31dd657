package io.windlass.server.released;

import io.windlass.server.it.harness.Program;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.ShortLived;
import io.windlass.server.production.Commands;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.platform.launcher.Launcher;

/**
 * The tests of the public API, as their release has compiled them. They run in a JVM with the class path of the
 * release, so they use its Java client too. {@code programs/stage.sh} makes them start the nodes of this build.
 */
final class ReleasedTests {
    private static final String PACKAGE = "io.windlass.server.it.";

    /** The classes that call the main routes and ports of each system on a single node. */
    private static final String CLASSES = """
            access.AccessIT access.CollectionsIT access.EndUserIT access.ListsIT access.RedisRightsIT
            friends.FriendsIT hotel.HotelIT payment.PaymentIT payment.StripeIT places.PlacesIT
            leaderboard.LeaderboardIT leaderboard.LiveLeaderboardIT leaderboard.SortedSetIT
            metrics.AlertsIT metrics.IntakeIT metrics.MetricsIT node.StrictRequestsIT node.WebhooksIT
            queue.KafkaAdminIT queue.KafkaTransactionsIT queue.KafkaWireIT queue.QueueIT
            wallet.BatchIT wallet.BinaryIT wallet.ClientIT wallet.EventStreamIT wallet.GroupsIT wallet.HistoryIT
            wallet.HoldsIT wallet.PaysOnceIT wallet.WalletIT
            """;

    private final Path checkout;
    private final Path build;

    ReleasedTests(Path checkout) {
        this.checkout = checkout;
        this.build = checkout.resolve("server/target-run");
        // After 0.4.0, scripts/run builds no tests.
        if (!Files.exists(build.resolve("class.path"))) {
            Commands.run(checkout, "bash", "-euo", "pipefail", "-c", "source scripts/common.sh; prepare_tools");
        }
    }

    /** The classes that the release has. */
    List<String> names() {
        List<String> all = List.of(CLASSES.strip().split("\\s+", -1));
        return all.stream().filter(this::exists).toList();
    }

    private boolean exists(String name) {
        return Files.exists(build.resolve("test-classes/" + (PACKAGE + name).replace('.', '/') + ".class"));
    }

    /** Runs classes, and returns the failures of each by their test. */
    Map<String, Map<String, String>> run(List<String> names, NodeData data, Path directory)
            throws IOException, URISyntaxException {
        String script = KnownDifferences.DIRECTORY.resolve("stage.sh").toString();
        Commands.run(
                directory,
                "bash",
                script,
                data.name(),
                checkout.toString(),
                Project.root().toString(),
                Program.target());
        Path stage = directory.resolve(data.name());
        List<String> command = new ArrayList<>(ShortLived.jdk("java", options()));
        command.add(KnownDifferences.read().entries().stream()
                .map(KnownDifferences.Entry::step)
                .collect(Collectors.joining(",", "-Dlisted=", "")));
        command.add(ReleasedTestMain.class.getName());
        names.forEach(name -> command.add(PACKAGE + name));
        Commands.run(stage, command.toArray(String[]::new));
        Map<String, Map<String, String>> failures = new TreeMap<>();
        for (String name : names) {
            failures.put(name, read(stage.resolve(PACKAGE + name)));
        }
        // JUnit would warn of each link.
        Commands.run(stage, "find", ".", "-type", "l", "-delete");
        return failures;
    }

    private List<String> options() throws IOException, URISyntaxException {
        Path launcher = Path.of(Launcher.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String classPath = String.join(
                ":",
                Program.target() + "/test-classes",
                build.resolve("classes").toString(),
                Files.readString(build.resolve("class.path")).strip(),
                launcher.toString(),
                "mains");
        return List.of(
                "-ea",
                "@conf/jvm-25.options",
                "-Dwindlass.shortLived=true",
                "-Djunit.jupiter.execution.timeout.default=300",
                "-cp",
                classPath);
    }

    private static Map<String, String> read(Path report) throws IOException {
        Properties failures = new Properties();
        try (InputStream in = Files.newInputStream(report)) {
            failures.load(in);
        }
        return failures.stringPropertyNames().stream().collect(Collectors.toMap(test -> test, failures::getProperty));
    }
}
