package io.windlass.metrics.scrape.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.config.Globals;
import io.windlass.metrics.config.Secrets;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.syntax.Matchers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class PrometheusConfigTest {
    private static PrometheusConfig read(String yaml) {
        return PrometheusConfig.read(ScrapeJob.tree(yaml.getBytes(StandardCharsets.UTF_8)), Matchers.limit());
    }

    private static List<String> paths(List<String> notes) {
        return notes.stream().map(note -> note.substring(0, note.indexOf(": "))).toList();
    }

    @Test
    void jobsInheritFromGlobal() {
        String file = """
                global:
                  scrape_interval: 30s
                  scrape_timeout: 20s
                  sample_limit: 7
                  external_labels: {site: 1.10}
                rule_files:
                scrape_configs:
                  - job_name: a
                  - {job_name: b, scrape_interval: 5s, sample_limit: 9, body_size_limit: 1.5KB}
                """;
        List<ScrapeJob> jobs = read(file).jobs();

        assertEquals("30s", jobs.get(0).rules().usual().get(TargetRules.INTERVAL));
        assertEquals("20s", jobs.get(0).rules().usual().get(TargetRules.TIMEOUT));
        assertEquals("5s", jobs.get(1).rules().usual().get(TargetRules.TIMEOUT));
        assertEquals(7, jobs.get(0).rules().options().limits().samples());
        assertEquals(
                new Limits(1_536, 9, 0, 0, 0, 0, 0),
                jobs.get(1).rules().options().limits());
        assertEquals(new Globals(Map.of("site", "1.10"), OptionalLong.of(60_000), 0), Globals.ofFile(file));
        assertEquals(List.of(), read(file).file().warnings());
    }

    @Test
    void allThatIsLeftOutIsNamedAndNoSecretIsShown() {
        PrometheusConfig config = read("""
                        global: {query_log_file: /q, scrape_intervall: 1s}
                        rule_files: [a.yml]
                        alerting: {alertmanagers: [{sigv4: {secret_key: hush}}]}
                        remote_read: [{url: 'http://b', headers: {X-Key: hush}}]
                        scrape_config_files: [more.yml]
                        scrape_configs:
                          - job_name: a
                            basic_auth: {username: bob, password: hush}
                            http_headers: {X-Key: {secrets: [hush], values: [seen]}}
                            kubernetes_sd_configs: [{role: pod}]
                            consul_sd_configs: [{token: hush}]
                          - job_name: b
                            targets: ['b:1']
                            oauth2: {client_id: me, client_secret: hush, token_url: 'http://b'}
                            tls_config: {cert: '-----BEGIN C', key: '-----BEGIN hush'}
                            http_sd_configs:
                              - {url: 'http://bob:hush@b', authorization: {credentials: hush}}
                            static_configs: [{targets: [], labels: {key: seen}}]
                        """);

        assertEquals(
                List.of(
                        "global.scrape_intervall",
                        "scrape_configs[0].kubernetes_sd_configs",
                        "scrape_configs[0].consul_sd_configs",
                        "scrape_configs[1].targets",
                        "scrape_config_files"),
                paths(config.file().unsupportedMembers()));
        assertEquals(
                List.of("global.query_log_file", "alerting", "remote_read", "rule_files"),
                paths(config.file().warnings()));
        config.file().hideIgnored();
        String shown = Secrets.masked(config.file().node()).toString();
        assertFalse(shown.contains("hush"), shown);
        assertTrue(shown.contains("[\"seen\"]") && shown.contains("\"key\":\"seen\""), shown);
    }

    @Test
    void aNameOrAMemberThatComesTwiceIsRefused() {
        assertThrows(QueryException.class, () -> read("scrape_configs: [{job_name: a}, {job_name: a}]"));
        assertThrows(QueryException.class, () -> read("scrape_configs: []\nscrape_configs: []"));
    }

    @Test
    void aFaultyRemoteWriteIsNamedAndStopsNothingElse() {
        PrometheusConfig config = read("remote_write: [{url: 'http://a/w', sigv4: {}}, {url: 'http://b/w'}]");

        assertEquals(
                List.of("http://b/w"),
                config.destinations().stream().map(RemoteWriteTarget::url).toList());
        assertEquals(
                List.of("remote_write: an entry gets no samples: [0].sigv4: there is no such field"),
                config.file().warnings());
    }

    @Test
    void aMistakeDoesNotDropTheQueueOfAWorkingRemoteWrite() {
        for (String mistake : List.of(
                "[{url: 'http://a/w', bearer_token: '<secret>'}]",
                "[{url: 'http://a/w', headers: {X-Key: '<secret>'}}]",
                "[{url: 'http://a/w', remote_timout: 1m}]",
                "[{name: b, url: 'b/w'}]",
                "{url: 'http://a/w'}",
                "<ignored>")) {
            assertThrows(QueryException.class, () -> replaceRemoteWrite(mistake), mistake);
        }
    }

    @Test
    void aRemoteWriteCanBeRemovedBesideAFaultyOne() {
        replaceRemoteWrite("[{url: 'http://a/w'}, {url: 'http://c/w', sigv4: {}}]");
        replaceRemoteWrite("[]");
        replaceRemoteWrite("");
    }

    private static void replaceRemoteWrite(String entries) {
        read("remote_write: " + entries)
                .checkReplaces(read("remote_write: [{url: 'http://a/w'}, {name: b, url: 'http://b/w'}]"));
    }
}
