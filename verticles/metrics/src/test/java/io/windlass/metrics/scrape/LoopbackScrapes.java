package io.windlass.metrics.scrape;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.base.client.Await;
import io.windlass.edge.dns.Resolver;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs against an exporter and a name server on the loopback address. */
abstract class LoopbackScrapes {
    static final int PROBES = 100;

    /** Sends every discovered target to the exporter of the test. */
    static final String PROBING = """
            relabel_configs:
              - {source_labels: [__address__], target_label: instance}
              - {regex: '__meta_(.*)', action: labelmap}
              - {target_label: __address__, replacement: 'EXPORTER'}
            """;

    final Vertx vertx = Vertx.vertx();
    private final List<HttpServerRequest> held = new ArrayList<>();
    final BlockingQueue<HttpServerRequest> slow = new LinkedBlockingQueue<>();

    @TempDir
    Path directory;

    SampleStores stores;
    Scrapes scrapes;
    private String exporter;
    private int closing;
    volatile long aheadMillis;

    @BeforeEach
    void start() throws IOException {
        stores = new SampleStores(directory.resolve("samples"), 10_000, System::currentTimeMillis);
        var server = vertx.createHttpServer().requestHandler(this::serve);
        exporter = "127.0.0.1:" + server.listen(0, "127.0.0.1").await().actualPort();
        Context context = vertx.getOrCreateContext();
        AddressPolicy policy = new AddressPolicy(List.of(), false);
        var names = new SingletonDnsServerAddressStreamProvider(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), NameServer.start(vertx)));
        Path search = Files.writeString(directory.resolve("resolv.conf"), "nameserver 127.0.0.1\nsearch lan test\n");
        scrapes = new Scrapes(
                new Scraper.Surroundings(
                        vertx,
                        context,
                        vertx.createSharedWorkerExecutor("scrapes", 2),
                        stores,
                        new MetricMetadata(stores.room().memory()),
                        () -> System.currentTimeMillis() + aheadMillis),
                new ScrapeClient(vertx, context, EgressSettings.of(policy), false),
                new DnsDiscovery(
                        vertx, policy, new Resolver(names, directory.resolve("hosts"), search, System::nanoTime)),
                10_000);
    }

    @AfterEach
    void stop() throws IOException {
        // As in a node: closing Vert.x interrupts its workers, which closes a file that one of them is writing.
        stores.close();
        vertx.close().await();
    }

    private void serve(HttpServerRequest request) {
        if (request.path().equals("/metrics")) {
            request.response().end("a 1\n");
        } else if (request.path().equals("/many")) {
            request.response()
                    .end(IntStream.rangeClosed(0, 10_000)
                            .mapToObj("a%d 1\n"::formatted)
                            .collect(Collectors.joining()));
        } else if (request.path().equals("/slow")) {
            slow.add(request);
        } else if (request.path().equals("/closing")) {
            if (closing++ % 2 == 0) {
                request.connection().close();
            } else {
                request.response().end("a 1\n");
            }
        } else if (request.path().equals("/probe")) {
            // No probe is answered until all of them are under way.
            held.add(request);
            request.connection().closeHandler(closed -> held.remove(request));
            if (held.size() >= PROBES && "10".equals(request.getHeader("X-Prometheus-Scrape-Timeout-Seconds"))) {
                held.forEach(one -> one.response().end("probe_success 1\n"));
                held.clear();
            }
        }
    }

    void follow(int tenant, String job) {
        scrapes.follow(tenant, Map.of("shop", job.replace("EXPORTER", exporter)));
    }

    ScrapePool.Status pool(int tenant) {
        scrapes.discover();
        return scrapes.pools(tenant).get(0);
    }

    void await(int tenant, Function<Scraper, String> shown, List<String> expected) {
        Await.untilAsserted(() -> assertEquals(
                expected, pool(tenant).active().stream().map(shown).sorted().toList()));
    }
}
