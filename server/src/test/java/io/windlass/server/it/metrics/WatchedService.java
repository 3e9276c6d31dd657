package io.windlass.server.it.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The story of one seed: a scrape job of four hosts, with its own rule group, route and silence. Thread-safe.
 *
 * <p>The story avoids the cases in which Prometheus and Alertmanager have no single answer:
 *
 * <ul>
 *   <li>They forget their alerts at a restart, so no alert ends while they are away.
 *   <li>A reload of Alertmanager revives ended alerts that a receiver has not heard of. So no alert ends under a
 *       silence, and no route returns to an earlier receiver.
 *   <li>Prometheus may lose a target's series for one evaluation when a reload changes its labels. So only Windlass
 *       gets the new labels. No rule keeps them, and the pages must stay the same.
 * </ul>
 */
final class WatchedService {
    static final int INTERVAL_SECONDS = 3;
    static final int RANGE_SECONDS = 5 * INTERVAL_SECONDS;

    /** The alert whose rule has a range. It may end late after a restart, so it has a route that nothing edits. */
    static final String RANGE_ALERT = "Errors";

    private static final int HOSTS = 4;
    private static final int PATHS = 4;
    private static final String RULES = """
            - name: JOB
              rules:
                - {alert: Down, expr: 'max by (job, host) (up{job="JOB"}) == 0', for: %ds}
                - {alert: Few, expr: 'count by (job) (max by (job, host) (up{job="JOB"}) == 1) < 4'}
                - {alert: Hot, expr: 'max by (job, sensor) (degrees{job="JOB"}) > %d'}
                - alert: Torn
                  expr: sum(opened_total{job="ticker"} offset -1s) != sum(closed_total{job="ticker"} offset -1s)
                  labels: {job: JOB}
                - record: path:errors:ratio
                  expr: >
                    sum by (job, path) (rate(errors_total{job="JOB"}[%3$ds]))
                    / sum by (job, path) (rate(requests_total{job="JOB"}[%3$ds]))
                - {alert: Errors, expr: 'path:errors:ratio{job="JOB"} > 0.01'}
            """;

    /** A change of the hosts or of their monitoring. */
    enum Step {
        STOP_HOST,
        START_HOST,
        BEGIN_ERRORS,
        END_ERRORS,
        EDIT_LABEL,
        EDIT_RULE,
        EDIT_ROUTE,
        SILENCE,
        END_SILENCE
    }

    final String job;

    /** The steps so far, one for each chapter. */
    final List<Step> steps = new ArrayList<>();

    private final Random random;
    private final int forSeconds;
    private final Set<Integer> stopped = new TreeSet<>();
    private final Map<String, long[]> counters = new TreeMap<>();
    private int failingPath = -1;
    private int failedPaths;
    private int threshold = 75;
    private int rack;
    private int team;
    private boolean isSilenced;

    WatchedService(long seed) {
        job = "seed" + seed;
        random = new Random(new Random(seed).nextLong());
        forSeconds = INTERVAL_SECONDS * random.nextInt(3);
    }

    /** Draws the next step. Edits show in the files at once; the hosts change in {@link #changeHosts}. */
    synchronized Step draw(List<Step> choices) {
        List<Step> possible = choices.stream().filter(this::isPossible).toList();
        Step step = possible.isEmpty() ? Step.STOP_HOST : possible.get(random.nextInt(possible.size()));
        steps.add(step);
        switch (step) {
            case EDIT_LABEL -> rack++;
            case EDIT_ROUTE -> team++;
            case EDIT_RULE -> threshold += isSilenced || random.nextBoolean() ? -10 : 10;
            case SILENCE, END_SILENCE -> isSilenced = !isSilenced;
            default -> {}
        }
        return step;
    }

    private boolean isPossible(Step step) {
        return switch (step) {
            case STOP_HOST -> stopped.size() < HOSTS - 1;
            case START_HOST -> !stopped.isEmpty() && !isSilenced;
            case BEGIN_ERRORS -> failingPath < 0 && failedPaths < PATHS;
            case END_ERRORS -> failingPath >= 0;
            case SILENCE -> !isSilenced;
            case END_SILENCE -> isSilenced;
            case EDIT_LABEL, EDIT_RULE, EDIT_ROUTE -> true;
        };
    }

    /** Applies the last step to the hosts. Host 0 has the sensors and the paths, and never stops. */
    synchronized void changeHosts() {
        switch (lastStep()) {
            case STOP_HOST -> stopped.add(Math.min(HOSTS - 1, stopped.size() + 1));
            case START_HOST -> stopped.remove(stopped.size());
            case BEGIN_ERRORS -> failingPath = failedPaths++;
            case END_ERRORS -> failingPath = -1;
            default -> {}
        }
    }

    synchronized Step lastStep() {
        return steps.get(steps.size() - 1);
    }

    /** The page of a host, or an empty text if it is stopped. The counters rise with each scrape of a monitor. */
    synchronized String page(String monitor, int host) {
        if (stopped.contains(host)) {
            return "";
        }
        long[] counts = counters.computeIfAbsent(monitor + host, first -> new long[PATHS + 1]);
        long scrapes = ++counts[PATHS];
        StringBuilder page = new StringBuilder("opened_total " + scrapes + "\n");
        for (int i = 0; host == 0 && i < PATHS; i++) {
            counts[i] += i == failingPath ? 1 : 0;
            page.append("degrees{sensor=\"s%d\"} %d\n".formatted(i, 60 + 10 * i))
                    .append("requests_total{path=\"p%d\"} %d\n".formatted(i, scrapes))
                    .append("errors_total{path=\"p%d\"} %d\n".formatted(i, counts[i]));
        }
        return page + "closed_total " + scrapes + "\n";
    }

    /** The list of target groups, with the edited labels or with the first ones. */
    synchronized String targets(String address, String monitor, boolean isEdited) {
        String target = "{targets: ['%s'], labels: {host: h%d, rack: r%d, __metrics_path__: /metrics/%s/%s/%2$d}}";
        return IntStream.range(0, HOSTS)
                .mapToObj(host -> target.formatted(address, host, isEdited ? rack : 0, monitor, job))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    /** The job whose two equal counters every group compares, looking ahead at the scrapes that land meanwhile. */
    String tickerConfig(String address, String monitor) {
        return """
                - job_name: ticker
                  scrape_interval: 107ms
                  metrics_path: /metrics/%s/%s/%d
                  static_configs: [{targets: ['%s']}]
                """.formatted(monitor, job, HOSTS, address);
    }

    /** An item of {@code groups}. */
    synchronized String ruleGroup() {
        return RULES.formatted(forSeconds, threshold, RANGE_SECONDS).replace("JOB", job);
    }

    /** An item of {@code routes}. */
    synchronized String route() {
        return "{receiver: team%d, matchers: [job=%s]}".formatted(team, job);
    }

    String silence() {
        return """
                {"matchers":[{"name":"job","value":"%s","isRegex":false},
                             {"name":"alertname","value":"Down|Few|Hot","isRegex":true}],
                 "createdBy":"ann","comment":"repair","startsAt":"2020-01-01T00:00:00Z","endsAt":"2100-01-01T00:00:00Z"}
                """.formatted(job);
    }
}
