package io.windlass.server.it.metrics;

import static io.windlass.server.it.metrics.WatchedService.INTERVAL_SECONDS;
import static io.windlass.server.it.metrics.WatchedService.RANGE_SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.ShortLived;
import io.windlass.server.it.metrics.PagerLog.Notice;
import io.windlass.server.it.metrics.WatchedService.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node, three nodes, and Prometheus with Alertmanager watch the same hosts through edits, outages and restarts, and
 * send the same pages and resolutions at the same times.
 *
 * <p>Twenty seeds run side by side, each as a {@link WatchedService} that takes one step in each chapter.
 * {@code -Dwindlass.first=N} begins with seed N.
 */
@Tag("release")
@Tag("neighbour")
class PagingOracleIT {
    private static final int SEEDS = 20;
    private static final int CHAPTERS = 10;
    private static final List<Integer> RESTARTS = List.of(3, 6);
    private static final int METRICS_PARTITION = 3_001;

    /** The phases of a scrape, an evaluation and a flush of a second, and one more second for the work. */
    private static final int TOLERANCE_SECONDS = 2 * INTERVAL_SECONDS + 2;

    /** The slowest effect of a step is that errors leave the range. */
    private static final int CHAPTER_SECONDS = RANGE_SECONDS + TOLERANCE_SECONDS + 1;

    /** For so long after a restart, an alert whose rule has a range may stay. */
    private static final int HOLD_SECONDS = RANGE_SECONDS + 60;

    private static final String PAIR = "pair";
    private static final String NODE = "node";
    private static final String CLUSTER = "cluster";
    private static final List<String> MONITORS = List.of(PAIR, NODE, CLUSTER);
    private static final List<Step> OUTAGES = List.of(Step.STOP_HOST, Step.BEGIN_ERRORS);
    private static final String PROMETHEUS = """
            global: {scrape_interval: %1$ds, evaluation_interval: %1$ds}
            rule_files: [rules.yml]
            alerting: {alertmanagers: [{static_configs: [{targets: ['%2$s']}]}]}
            scrape_configs:
            """;
    private static final String ROUTES = """
            route:
              receiver: team0
              group_by: ['...']
              group_wait: 0s
              group_interval: 1s
              routes: [{receiver: team0, matchers: [alertname=%s]}, %s]
            receivers: [%s]
            """;

    @TempDir
    private Path directory;

    private final List<WatchedService> services = LongStream.range(0, SEEDS)
            .mapToObj(i -> new WatchedService(Long.getLong("windlass.first", 0) + i))
            .toList();
    private final Map<String, String> silences = new HashMap<>();
    private PagerLog log;
    private PrometheusPair pair;
    private Launch launch;
    private RunningServer node;
    private Cluster cluster;

    @Test
    void theSameAlertsArePagedAndResolvedAtTheSameTimes() throws IOException {
        pair = new PrometheusPair(directory);
        // On two cores, the optimizing compilers of four new JVMs delay scrapes and rules by many seconds.
        launch = Launch.on(directory.resolve(NODE)).withVariable("_JAVA_OPTIONS=" + ShortLived.QUICK_COMPILER);
        try (PagerLog opened = new PagerLog(services, MONITORS);
                Cluster three = new Cluster(directory.resolve(CLUSTER))) {
            log = opened;
            cluster = three;
            cluster.set("_JAVA_OPTIONS", ShortLived.QUICK_COMPILER);
            node = launch.start();
            try {
                live();
            } finally {
                pair.stop();
                node.close();
            }
            List<String> differences = new ArrayList<>(differences(NODE));
            differences.addAll(differences(CLUSTER));
            assertEquals("", String.join("\n", differences));
        }
    }

    private void live() throws IOException {
        cluster.run("start");
        node.awaitReady();
        // The rules come later: they would count the hosts while those are scraped for the first time.
        configurePair("groups: []");

        pair.start();
        configureWindlass("groups: []");
        awaitElapsed(2 * INTERVAL_SECONDS);
        for (int chapter = 1; chapter <= CHAPTERS; chapter++) {
            boolean isRestart = RESTARTS.contains(chapter);
            List<Step> choices = isRestart || chapter == 1 ? OUTAGES : List.of(Step.values());
            services.forEach(service -> service.draw(choices));
            if (isRestart) {
                restart();
            } else {
                edit();
            }
            awaitElapsed(CHAPTER_SECONDS);
        }
    }

    private void awaitElapsed(int seconds) {
        Await.until(() -> MONITORS.stream().allMatch(monitor -> log.elapsed(monitor) > seconds));
    }

    private void edit() throws IOException {
        String rules = "groups:\n" + all(WatchedService::ruleGroup, "");
        configurePair(rules);
        // After a reload, Prometheus drops its alerts until it has discovered the Alertmanager again.
        pair.prometheus.post("/-/reload", "").expect(200);
        Await.until(() -> pair.prometheus.get("/api/v1/alertmanagers").body().contains("/api/v2/alerts"));
        log.beginChapter(false);
        pair.alertmanager.post("/-/reload", "").expect(200);
        configureWindlass(rules);

        for (WatchedService service : services) {
            MONITORS.forEach(monitor -> silence(service, monitor));
        }
    }

    private void silence(WatchedService service, String monitor) {
        String key = monitor + service.job;
        if (service.lastStep() == Step.SILENCE) {
            silences.put(
                    key,
                    api(monitor).post("/api/v2/silences", service.silence()).at("/silenceID"));
        } else if (service.lastStep() == Step.END_SILENCE) {
            api(monitor).delete("/api/v2/silence/" + silences.remove(key)).expect(200);
        }
    }

    /**
     * Kills the pair, the node and the leader of the three. Outages begin while they are away.
     *
     * <p>The leader comes back first, and leads again before the chapter goes on. Its return is another restart of
     * scrapes and rules, which the pair does not have, so it must not meet the edits of the next chapter.
     */
    private void restart() throws IOException {
        int leader = cluster.leader(1, METRICS_PARTITION);

        pair.kill();
        node.kill();
        cluster.run("kill", "" + leader);
        log.beginChapter(true);
        Await.until(() -> log.elapsed(CLUSTER) > RANGE_SECONDS);
        cluster.run("restart", "" + leader);
        Await.until(() -> cluster.leader(leader, METRICS_PARTITION) == leader);
        pair.start();
        node = launch.startReady();
    }

    private Client api(String monitor) {
        return switch (monitor) {
            case PAIR -> pair.alertmanager;
            case NODE -> node.client();
            default -> cluster.client(1);
        };
    }

    private void configurePair(String rules) throws IOException {

        pair.write("prometheus.yml", scrapes(PAIR));
        pair.write("rules.yml", rules);
        pair.write("alertmanager.yml", routes(PAIR));
    }

    private void configureWindlass(String rules) {
        List.of(NODE, CLUSTER).parallelStream().forEach(monitor -> {
            api(monitor).put("/v1/alertmanager-config", routes(monitor)).expect(200);
            api(monitor).put("/v1/alert-rules/services", rules).expect(200);
            api(monitor).put("/v1/prometheus-config", scrapes(monitor)).expect(200);
        });
    }

    private String scrapes(String monitor) {
        return PROMETHEUS.formatted(INTERVAL_SECONDS, pair.alertmanager.base().getAuthority())
                + services.get(0).tickerConfig(log.address(), monitor)
                + all(
                        service -> "- {job_name: %s, static_configs: %s}\n"
                                .formatted(service.job, service.targets(log.address(), monitor, !monitor.equals(PAIR))),
                        "");
    }

    private String routes(String monitor) {
        String receivers = IntStream.range(0, CHAPTERS)
                .mapToObj(team -> "{name: team%d, webhook_configs: [{url: 'http://%s/%s/team%1$d'}]}"
                        .formatted(team, log.address(), monitor))
                .collect(Collectors.joining(", "));
        return ROUTES.formatted(WatchedService.RANGE_ALERT, all(WatchedService::route, ", "), receivers);
    }

    private String all(Function<WatchedService, String> part, String separator) {
        return services.stream().map(part).collect(Collectors.joining(separator));
    }

    private List<String> differences(String monitor) {
        Map<String, List<Notice>> expected = log.notices(PAIR);
        Map<String, List<Notice>> found = log.notices(monitor);
        Set<String> keys = new TreeSet<>(expected.keySet());
        keys.addAll(found.keySet());
        List<String> differences = new ArrayList<>();
        for (WatchedService service : services) {
            String prefix = service.job + " ";
            assertTrue(expected.keySet().stream().anyMatch(key -> key.startsWith(prefix)), prefix + "paged nobody");
            keys.stream()
                    .filter(key -> key.startsWith(prefix))
                    .filter(key -> !agree(monitor, key, expected.getOrDefault(key, List.of()), found))
                    .forEach(key -> differences.add("%s, %s: %s instead of %s; steps %s"
                            .formatted(monitor, key, found.get(key), expected.get(key), service.steps)));
        }
        // Alerts about the monitor itself belong to no service.
        keys.stream().filter(key -> !key.startsWith("seed")).forEach(key -> differences.add(monitor + ", " + key));
        System.out.printf(
                "%s: %d notices of the pair, %d differing alerts%n",
                monitor, expected.values().stream().mapToInt(List::size).sum(), differences.size());
        return differences;
    }

    private boolean agree(String monitor, String key, List<Notice> expected, Map<String, List<Notice>> all) {
        List<Notice> found = all.getOrDefault(key, List.of());
        return expected.size() == found.size()
                && IntStream.range(0, found.size()).allMatch(i -> agree(monitor, key, expected.get(i), found.get(i)));
    }

    private boolean agree(String monitor, String key, Notice expected, Notice found) {
        double late = log.between(monitor, expected.chapter(), found.chapter()) + found.delay() - expected.delay();
        boolean isHeld = key.contains(WatchedService.RANGE_ALERT)
                && found.status().equals("resolved")
                && RESTARTS.stream()
                        .filter(restart -> restart <= found.chapter())
                        .map(restart -> log.between(monitor, restart, found.chapter()) + found.delay())
                        .anyMatch(since -> since <= HOLD_SECONDS + TOLERANCE_SECONDS);
        return found.status().equals(expected.status())
                && late >= -TOLERANCE_SECONDS
                && (late <= TOLERANCE_SECONDS || isHeld);
    }
}
