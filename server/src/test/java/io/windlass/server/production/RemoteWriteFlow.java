package io.windlass.server.production;

import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prometheus writes samples of a tenant, and amtool sees the alert on them. */
final class RemoteWriteFlow {
    private RemoteWriteFlow() {}

    static void run(ProductionCluster cluster, Path directory, int tenant, int other) throws IOException {
        String access = "authorization: {credentials: %s}, tls_config: {ca_file: %s}"
                .formatted(cluster.key(tenant), cluster.authority());
        String own = "127.0.0.1:" + FreePort.next();
        Files.writeString(directory.resolve("amtool.yml"), "{" + access + "}");
        Files.writeString(directory.resolve("prometheus.yml"), """
                scrape_configs:
                  - job_name: self
                    scrape_interval: 1s
                    static_configs: [{targets: ["%s"]}]
                remote_write:
                  - {url: "%s/api/v1/write", queue_config: {batch_send_deadline: 200ms}, %s}
                """.formatted(own, cluster.address(1), access));
        String rule = "{name: up, interval: 1s, rules: [{alert: Seen, expr: 'up{job=\"self\"}'}]}";
        cluster.client(2, tenant)
                .send("PUT", "/v1/alert-rules/up", "text/yaml", rule)
                .expect(200);
        Process prometheus = new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=prometheus",
                        "--web.listen-address=" + own)
                .directory(directory.toFile())
                .redirectError(directory.resolve("prometheus.log").toFile())
                .start();
        try {
            String up = "/api/v1/query?query=up%7Bjob=%22self%22%7D";
            Await.untilAsserted(() -> cluster.client(3, tenant).get(up).has("/data/result/0/value/1", "1"));
            cluster.client(3, other).get(up).expect(200).has("/data/result/0/value/1", "");
            String amtool = "amtool --http.config.file=amtool.yml alert query --alertmanager.url=" + cluster.address(3);
            Await.until(() -> Commands.run(directory, amtool.split(" ", -1)), alerts -> alerts.contains("Seen"));
        } finally {
            prometheus.destroyForcibly().onExit().join();
        }
    }
}
