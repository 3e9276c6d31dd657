package io.windlass.metrics.scrape.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScrapeJobTest {
    private static final String STATIC = "static_configs: [{targets: ['a:1']}]\n";

    private static String refusal(String yaml) {
        return assertThrows(QueryException.class, () -> Jobs.job(yaml), yaml).getMessage();
    }

    @Test
    void aWrongShortJobIsRefused() {
        List.of(
                        "",
                        "[]",
                        "{}",
                        "{\"targets\":\"a:1\"}",
                        "{\"targets\":[\"http://a/metrics\"]}",
                        "{\"targets\":[\"a:1\"],\"interval_seconds\":0}",
                        "{\"targets\":[\"a:1\"],\"labels\":{\"a b\":\"c\"}}",
                        "{\"targets\":[\"a:1\"],\"labels\":{\"a\":1}}",
                        "{\"targets\":[\"a:1\"],\"target\":1}",
                        "{\"targets\":[\"a:1\"],\"targets\":[\"b:1\"]}",
                        "{\"file\":7}")
                .forEach(ScrapeJobTest::refusal);
    }

    @Test
    void aRefusalBeginsWithThePathOfItsMember() {
        String cases = """
                relabel_configs[0].action | relabel_configs: [{action: rename}]
                relabel_configs[0].regex | relabel_configs: [{action: keep, regex: '('}]
                relabel_configs[0].target_label | relabel_configs: [{source_labels: [a]}]
                relabel_configs[0].modulus | relabel_configs: [{action: hashmod, target_label: a}]
                relabel_configs[0].source | relabel_configs: [{action: keep, source: a}]
                relabel_configs[0].modulus | relabel_configs: [{action: labeldrop, modulus: 2}]
                basic_auth.pasword | basic_auth: {username: a, pasword: b}
                basic_auth.password | basic_auth: {username: a, password: <secret>}
                authorization | {basic_auth: {username: a}, bearer_token: b}
                bearer_token | bearer_token: "a\\r\\nX-B: c"
                bearer_token_file | bearer_token_file: token
                http_headers.Host | http_headers: {Host: {values: [b]}}
                tls_config.key | tls_config: {cert_file: /c}
                tls_config.ca | tls_config: {ca: /etc/ca.pem}
                proxy_url | proxy_url: 'http://b:3128'
                scrape_timeout | {scrape_interval: 5s, scrape_timeout: 6s}
                scrape_interval | scrape_interval: 15
                scrape_protocols | scrape_protocols: [PrometheusProto]
                convert_classic_histograms_to_nhcb | convert_classic_histograms_to_nhcb: true
                honor_labels | honor_labels: maybe
                body_size_limit | body_size_limit: ten
                params.module | params: {module: http_2xx}
                file_sd_configs[0].files | file_sd_configs: [{files: ['/a/*/b.json']}]
                dns_sd_configs[0].port | dns_sd_configs: [{names: [a], type: A}]
                consul_sd_configs | consul_sd_configs: [{server: b}]
                static_configs | relabel_configs: [{target_label: __address__, replacement: b/c}]
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" \\| ", 2);
            String members = parts[1].replaceAll("^\\{(.*)}$", "$1");
            String message = refusal("{" + members + ", " + STATIC + "}");
            assertTrue(message.startsWith(parts[0] + ": "), message);
        }
    }

    @Test
    void theShortFormKeepsItsPathAndItsTimeOutAndTakesOtherMembers() {
        String job = "{targets: ['a:1'], interval_seconds: 1, metrics_path: 'm?a=b'";
        Target target = Jobs.target(job + ", labels: {__param_c: d e}}");

        assertEquals("http://a:1/m?a=b&c=d+e", target.address());
        assertEquals(List.of(1_000L, 10_000L), List.of(target.intervalMillis(), target.timeoutMillis()));
        assertTrue(Jobs.job(job + "}").isShort());
        assertFalse(Jobs.job(job + ", honor_labels: true}").isShort());
    }

    @Test
    void discoveryFilesMayBeYamlAndShapeTheUrl() {
        String file = """
                - targets: [a:1]
                  labels: {__metrics_path__: /probe, __param_target: b c, __meta_rack: r1}
                """;
        TargetGroup group = TargetGroup.list(file.getBytes(StandardCharsets.UTF_8), "__meta", "f")
                .get(0);
        TargetRules rules = Jobs.job("{\"file\":\"f\"}").rules();

        Target target = rules.target(0, rules.discovered("a:1", group)).orElseThrow();

        assertEquals("http://a:1/probe?target=b+c", target.address());
        assertEquals(Labels.of("job", "shop", "instance", "a:1"), target.labels());
    }

    @Test
    void aTargetGetsNoDefaultPortAndItsLabelsReplaceTheFirstValueOfAParameter() {
        Target target = Jobs.target("""
                        - scheme: https
                          scrape_interval: 5s
                          metrics_path: /a b?
                          params: {module: [x, y], 'match[]': ['{job="a"}']}
                          static_configs: [{targets: [host], labels: {__param_module: z}}]
                        """);

        assertEquals("https://host/a%20b%3F?match%5B%5D=%7Bjob%3D%22a%22%7D&module=z&module=y", target.address());
        assertEquals("host", target.labels().get("instance"));
        assertEquals(5_000, target.timeoutMillis());
    }

    @Test
    void aScrapeAsksForNamesInUtf8UnlessTheJobIsLegacy() {
        assertEquals(
                "application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.6,"
                        + "application/openmetrics-text;version=0.0.1;q=0.5,"
                        + "text/plain;version=1.0.0;escaping=allow-utf-8;q=0.4,"
                        + "text/plain;version=0.0.4;q=0.3,*/*;q=0.2",
                Jobs.target(STATIC).options().headers().get("Accept"));
        ScrapeOptions legacy =
                Jobs.target(STATIC + "metric_name_validation_scheme: legacy").options();
        assertTrue(legacy.headers().get("Accept").contains("escaping=underscores"));
        assertThrows(QueryException.class, () -> legacy.stored(Map.of("__name__", "a.b"), Labels.EMPTY));
    }

    @Test
    void relabelingThatDoublesItsTextEndsQuickly() {
        String doubling = "- {source_labels: [job, job], target_label: job}\n".repeat(60);

        assertTrue(refusal(STATIC + "relabel_configs:\n" + doubling).startsWith("static_configs: "));
    }

    @Test
    void aRepeatedLabelInADiscoveryFileHasItsLastValue() {
        for (String file : List.of(
                "[{\"targets\":[\"a:1\"],\"labels\":{\"env\":\"x\",\"env\":\"y\"}}]\n]",
                "- {targets: [a:1], labels: {env: x, env: !own y}}")) {
            assertEquals(
                    List.of(new TargetGroup(List.of("a:1"), Map.of("env", "y", "__meta", "f"))),
                    TargetGroup.list(file.getBytes(StandardCharsets.UTF_8), "__meta", "f"));
        }
    }
}
