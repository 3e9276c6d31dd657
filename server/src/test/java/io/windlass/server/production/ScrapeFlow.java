package io.windlass.server.production;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import java.net.URI;

/** Two tenants upload a {@code prometheus.yml} whose target is a node of the cluster. */
final class ScrapeFlow {
    private static final String CONFIG = "/v1/prometheus-config";
    private static final String TARGETS = "/api/v1/targets?scrapePool=tls";
    private static final String YAML = "application/yaml";

    private ScrapeFlow() {}

    static void run(ProductionCluster cluster, int tenant) {
        String file = """
                scrape_configs:
                  - job_name: tls
                    scheme: https
                    scrape_interval: 2s
                    tls_config: {%s}
                    static_configs: [{targets: ['%s']}]
                """;
        String node = URI.create("" + cluster.address(1)).getAuthority();
        String withFile = file.formatted("ca_file: " + cluster.authority(), node);
        Client owner = cluster.client(2, ProductionCluster.OPERATOR);
        Client other = cluster.client(3, tenant);

        owner.send("PUT", CONFIG, YAML, withFile).expect(200);
        other.get(CONFIG).expect(404);
        other.send("PUT", CONFIG, YAML, withFile).expect(403);
        other.send("PUT", CONFIG, YAML, file.formatted("insecure_skip_verify: true", node))
                .expect(200);

        for (int each : ProductionCluster.NODES) {
            Client asked = cluster.client(each, ProductionCluster.OPERATOR);
            Await.untilAsserted(() -> asked.get(TARGETS).has("/data/activeTargets/0/health", "up"));
        }
        Await.untilAsserted(() -> {
            String error = other.get(TARGETS).at("/data/activeTargets/0/lastError");
            assertTrue(error.contains("not a public IP address"), error);
        });
        owner.delete(CONFIG).expect(204);
        other.delete(CONFIG).expect(204);
    }
}
