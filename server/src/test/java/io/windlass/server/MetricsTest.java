package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Project;
import io.windlass.server.manual.DeclaredMeters;
import io.windlass.server.meters.CertificateMeters;
import io.windlass.server.meters.ProcessMeters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes of a cluster show their meters at {@code /metrics}, which files in conf use. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
class MetricsTest {
    private static final Pattern SAMPLE =
            Pattern.compile("([a-z_:][a-z0-9_:]*)(\\{.*})? (NaN|[+-]Inf|-?[0-9.]+(E-?[0-9]+)?)");

    private static final Pattern COMMENT = Pattern.compile("# (HELP|TYPE) ([a-z_:][a-z0-9_:]*) (\\S.*)");

    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    private static final String READY = "\nwindlass_ready 1.0\n";

    private static final String DELAYED = "windlass_queue_delayed_messages{tenant=\"0\",topic=\"jobs\"} 1.0";

    /** Prometheus itself makes this one. */
    private static final String UP = "up";

    @TempDir
    private static Path directory;

    private static final List<LocalNode> NODES = new ArrayList<>();
    private static String scraped;

    @BeforeAll
    static void start() throws IOException {
        String peers = "1=127.0.0.1:" + FreePort.next() + ",2=127.0.0.1:" + FreePort.next();
        for (String name : List.of("1", "2")) {
            NODES.add(new LocalNode(
                    Launch.on(directory.resolve(name)).with("node.id=" + name).with("peers.nodes=" + peers)));
        }
        List<Client> clients = NODES.stream().map(LocalNode::client).toList();
        Client client = clients.get(0);
        client.get("/v1/accounts/nobody").expect(404);
        consume(client);
        System.gc();
        scraped = Await.until(
                () -> client.get("/metrics").expect(200).body(),
                text -> text.contains("jvm_gc_pause_seconds") && text.contains(READY));
        scraped += Await.until(
                () -> clients.stream()
                        .flatMap(one -> one.get("/metrics").body().lines())
                        .filter(line -> line.matches(".*windlass_queue_(lag|open|dead|expired|delayed).*"))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining()),
                // The meters are measured periodically, and the delayed message is the last write.
                // A scrape can fall between the registrations of two meters.
                text -> text.contains(DELAYED)
                        && Stream.of("lag_messages", "lag_seconds", "open_messages", "dead_letters", "expired_messages")
                                .allMatch(name -> text.contains(name + "{group=\"g\"")));
    }

    /** Leaves one dead letter, two open messages, one unread and one delayed. */
    private static void consume(Client client) {
        Await.until(
                () -> client.put("/v1/topics/jobs", "{\"max_deliveries\":1}").status(), status -> status < 300);
        client.post("/v1/topics/jobs/messages", "{\"messages\":[{},{},{},{}]}").expect(200);
        refuseFirst(client, "redriven");
        client.post("/v1/topics/jobs/dead-letters/redrive", "{\"reason\":\"mended\"}")
                .expect(200);
        refuseFirst(client, "g");
        client.post("/v1/topics/jobs/messages", "{\"messages\":[{\"deliver_at\":\"2100-01-01T00:00:00Z\"}]}")
                .expect(200);
    }

    private static void refuseFirst(Client client, String group) {
        String receipt = client.post(
                        "/v1/groups/" + group + "/poll",
                        "{\"member\":\"m\",\"topics\":[\"jobs\"],\"limit\":3,\"visible_seconds\":3600}")
                .at("/messages/0/receipt");
        client.post("/v1/groups/" + group + "/nack", "{\"receipts\":[\"" + receipt + "\"]}")
                .expect(200);
    }

    @Test
    void aRedrivenMessageCountsAsLag() {
        assertTrue(scraped.contains("lag_messages{group=\"redriven\",tenant=\"0\",topic=\"jobs\"} 4.0"));
    }

    @Test
    void theQueueShowsItsBacklogByGroupAndTopic() {
        Map.of("lag_messages", 3, "open_messages", 2, "dead_letters", 1)
                .forEach((name, count) -> assertTrue(
                        scraped.contains(name + "{group=\"g\",tenant=\"0\",topic=\"jobs\"} " + count + ".0"), name));
        assertTrue(scraped.contains(DELAYED));
    }

    @AfterAll
    static void stop() {
        Future.all(NODES.stream().map(LocalNode::stop).toList()).await();
    }

    @Test
    void everyMetricHasATypeAndAHelpText() {
        Set<String> described = new TreeSet<>();
        for (String line : scraped.lines().toList()) {
            Matcher comment = COMMENT.matcher(line);
            Matcher sample = SAMPLE.matcher(line);
            if (comment.matches()) {
                described.add(comment.group(1) + " " + comment.group(2));
            } else {
                assertTrue(sample.matches(), line);
                String name = family(sample.group(1), described);
                assertTrue(described.contains("HELP " + name), "no help: " + line);
            }
        }
    }

    @Test
    void theReferenceHasEveryMeterWithItsTypeLabelsAndHelp() throws IOException {
        Map<String, DeclaredMeters.Meter> declared = DeclaredMeters.all();
        Pattern family = Pattern.compile("# HELP (windlass_\\w+) (.*)\n# TYPE \\1 (\\w+)\n\\w+(.*)");
        List<MatchResult> families = family.matcher(scraped).results().toList();
        assertTrue(families.size() > 50, scraped);
        for (MatchResult one : families) {
            SortedSet<String> labels = new TreeSet<>();
            LABEL.matcher(one.group(4)).results().forEach(label -> labels.add(label.group(1)));
            labels.remove("le");
            boolean isMaximum = one.group(1).endsWith("_seconds_max");
            String type = isMaximum ? "timer" : one.group(3).replaceAll("histogram|summary", "timer");
            assertEquals(
                    new DeclaredMeters.Meter(type, labels, one.group(2)),
                    declared.get(one.group(1).replace("_seconds_max", "_seconds")),
                    one.group(1));
        }
    }

    @Test
    void aStartIsNoError() {
        assertFalse(scraped.contains("status=\"5"), scraped);
    }

    @Test
    void alertRulesNameMetricsThatExist() throws IOException {
        List<String> expressions = expressions("alerts.yaml");
        assertTrue(expressions.size() >= 12, expressions.toString());
        assertAllExist(expressions);
    }

    @Test
    void theDashboardNamesMetricsThatExist() throws IOException {
        List<String> expressions = expressions("dashboard.json");
        assertTrue(expressions.size() >= 20, expressions.toString());
        assertAllExist(expressions);
    }

    private static void assertAllExist(List<String> expressions) {
        Set<String> known = new TreeSet<>(Set.of(UP));
        PrometheusMeterRegistry certificates = ProcessMeters.registry();
        CertificateMeters.register(certificates, "node.crt");
        for (String line : (scraped + certificates.scrape()).lines().toList()) {
            Matcher sample = SAMPLE.matcher(line);
            if (sample.matches()) {
                known.add(sample.group(1));
            }
        }
        for (String expression : expressions) {
            Set<String> unknown = Expressions.metrics(expression);
            assertFalse(unknown.isEmpty(), expression);
            unknown.removeAll(known);
            assertEquals(Set.of(), unknown, expression);
        }
    }

    /** All texts under the key {@code expr} in a file of conf. */
    private static List<String> expressions(String file) throws IOException {
        Path path = Project.root().resolve("conf").resolve(file);
        return new YAMLMapper()
                .readTree(path.toFile()).findValues("expr").stream()
                        .map(JsonNode::asText)
                        .toList();
    }

    /** The name that stands in the comments: a histogram has samples with names of their own. */
    private static String family(String sample, Set<String> described) {
        return described.contains("TYPE " + sample) ? sample : sample.replaceFirst("_(bucket|count|sum)$", "");
    }
}
