package io.windlass.server.admin;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.external.kafka.KafkaMove;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.TextTable;
import io.windlass.server.cli.VerbFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code windlass kafka}. */
@Command(
        name = "kafka",
        description = "Prepares and checks a move from Kafka by MirrorMaker.",
        subcommands = {KafkaVerbs.Prepare.class, KafkaVerbs.Check.class})
public final class KafkaVerbs {
    private KafkaVerbs() {}

    abstract static class OfMirror extends Subcommand {
        @Parameters(paramLabel = "FILE", description = "the settings of MirrorMaker, with clusters = SOURCE, TARGET")
        Path file;

        @Option(names = "--skip-topics", paramLabel = "REGEX", description = "the topics that stay behind")
        Pattern skippedTopics = Pattern.compile("");

        @Option(names = "--skip-groups", paramLabel = "REGEX", description = "the groups that stay behind")
        Pattern skippedGroups = Pattern.compile("");

        KafkaMove.Scope scope() throws IOException {
            Properties mirror = new Properties();
            try (InputStream in = Files.newInputStream(file)) {
                mirror.load(in);
            }
            String[] aliases = mirror.getProperty("clusters", "").strip().split("\\s*,\\s*", -1);
            if (aliases.length != 2) {
                throw usage(file + " must name two clusters, as in: clusters = kafka, windlass");
            }
            int from = mirror.getProperty(aliases[0] + "->" + aliases[1] + ".enabled", "")
                            .strip()
                            .equals("true")
                    ? 0
                    : 1;
            if (mirror.getProperty(aliases[1] + "->" + aliases[0] + ".enabled", "")
                            .strip()
                            .equals("true")
                    == (from == 0)) {
                throw usage(file + " must enable one direction, as in: kafka->windlass.enabled = true");
            }
            return new KafkaMove.Scope(
                    client(mirror, aliases[from]),
                    client(mirror, aliases[1 - from]),
                    skippedTopics.asMatchPredicate(),
                    skippedGroups.asMatchPredicate());
        }

        /** As in MirrorMaker, a setting with the alias of a cluster overrides one for both. */
        private static Map<String, Object> client(Properties mirror, String alias) {
            Map<String, Object> settings = new HashMap<>();
            for (String prefix : List.of("", alias + ".")) {
                mirror.stringPropertyNames().stream()
                        .filter(name -> name.matches(Pattern.quote(prefix)
                                + "(bootstrap|security|ssl|sasl|config\\.providers|default\\.api|request)(\\..*)?"))
                        .forEach(name -> settings.put(
                                name.substring(prefix.length()),
                                mirror.getProperty(name).strip()));
            }
            return settings;
        }
    }

    @Command(
            name = "prepare",
            description =
                    "Gives each topic of Kafka a copy with the retention and the limits that are in effect there.")
    static final class Prepare extends OfMirror {
        @Override
        protected void run() throws IOException {
            int topics = KafkaMove.prepare(scope());
            print(JsonObject.of("topics", topics), "prepared " + topics + " topics");
        }
    }

    @Command(
            name = "check",
            description = {
                "Compares the settings, all messages and the groups of both sides.",
                "Exits with 0 only if it is safe to switch, and with 3 if they differ."
            })
    static final class Check extends OfMirror {
        @Override
        protected void run() throws IOException {
            KafkaMove.Report report = KafkaMove.compare(scope());
            for (KafkaMove.Fault fault : report.faults()) {
                print(
                        JsonObject.of("subject", fault.subject(), "problem", fault.problem(), "remedy", fault.remedy()),
                        new TextTable("FAIL", fault.subject() + ": " + fault.problem() + "; " + fault.remedy())
                                .toString());
            }
            if (!report.faults().isEmpty()) {
                throw new VerbFailure(ExitCode.UNSOUND, "it is not safe to switch");
            }
            if (report.topics() == 0) {
                throw new IOException("Kafka shows no topic to compare: check the address and the rights");
            }
            print(
                    JsonObject.of("topics", report.topics(), "groups", report.groups()),
                    "safe to switch: " + report.topics() + " topics and " + report.groups() + " groups agree");
        }
    }
}
