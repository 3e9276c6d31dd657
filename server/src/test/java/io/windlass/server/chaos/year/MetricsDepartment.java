package io.windlass.server.chaos.year;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.server.it.harness.Got;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** New pods report their orders each day, and one of them raises an alert. The sums must outlive both rollups. */
final class MetricsDepartment implements Department {
    private static final int PODS_PER_CUSTOMER = 10;
    private static final int SAMPLES = 12;

    private final PatientClient api;
    private final Random random;

    /** The orders of each day, by the end of its hours of work. */
    private final Map<String, Long> orders = new HashMap<>();

    MetricsDepartment(PatientClient api, Random random) {
        this.api = api;
        this.random = random;
    }

    @Override
    public void open() {
        api.put("/v1/retention", "{'raw_days':7,'minute_days':30,'hour_days':365}");
        api.put(
                "/v1/alert-rules/pods",
                "{'name':'pods','interval':'5s','rules':[{'alert':'Busy',"
                        + "'expr':'max_over_time(orders{instance=~`.*-0`}[6h])'}]}");
    }

    @Override
    public void work(BusinessDay day) {
        List<String> pods = IntStream.range(0, day.cohort() * PODS_PER_CUSTOMER)
                .mapToObj(pod -> export(day, pod))
                .toList();
        Got answer = api.post("/v1/metrics", "{'resourceMetrics':%s}", pods);
        assertTrue(answer.json().isEmpty(), answer::body);
    }

    @Override
    public void audit(BusinessDay day, Findings findings) {
        String query = "/api/v1/query_range?query=%s&start=%s&end=%s&step=%dh"
                .formatted(
                        PatientClient.encode("sum(sum_over_time(orders[4h]))"),
                        end(day).minus(Duration.ofDays(day.number())),
                        end(day),
                        24 * day.stride());
        Map<String, Long> found = new HashMap<>();
        for (JsonNode point : api.get(query).json().at("/data/result/0/values")) {
            found.put(
                    Instant.ofEpochSecond(point.path(0).asLong()).toString(),
                    Math.round(point.path(1).asDouble()));
        }
        findings.compare("samples", orders, found);
        List<String> firing = api.get("/api/v2/alerts").json().findValuesAsText("instance");
        // Each jump of the clock is a gap, after which earlier alerts wait for the rule's six hours, which never pass.
        List<String> earlier = IntStream.range(0, day.number())
                .mapToObj(number -> "pod-" + number + "-0")
                .toList();
        findings.compare(
                "alerts",
                Map.of(pod(day, 0), 1L),
                Findings.counts(firing.stream().filter(pod -> !earlier.contains(pod))));
    }

    /** The last minute of a pod, in OTLP. */
    private String export(BusinessDay day, int pod) {
        List<String> points = new ArrayList<>();
        for (int i = SAMPLES; i > 0; i--) {
            long value = random.nextInt(100);
            orders.merge(end(day).toString(), value, Long::sum);
            points.add("{'timeUnixNano':'%d000000000','asInt':'%d'}"
                    .formatted(day.noon().getEpochSecond() - 4L * i, value));
        }
        String template = "{'resource':{'attributes':[{'key':'service.instance.id','value':{'stringValue':'%s'}}]},"
                + "'scopeMetrics':[{'metrics':[{'name':'orders','gauge':{'dataPoints':%s}}]}]}";
        return template.formatted(pod(day, pod), points);
    }

    private static String pod(BusinessDay day, int pod) {
        return "pod-" + day.number() + "-" + pod;
    }

    private static Instant end(BusinessDay day) {
        return day.noon().plus(Duration.ofHours(2));
    }
}
