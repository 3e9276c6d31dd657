package io.windlass.server;

import ch.qos.logback.classic.LoggerContext;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerTls;
import io.windlass.edge.listener.TlsFiles;
import io.windlass.edge.overload.Shed;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.meters.CertificateMeters;
import io.windlass.server.meters.LowSpace;
import io.windlass.server.meters.ProcessMeters;
import io.windlass.server.meters.RaftWarnings;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers the metrics of a node as a whole; those of its parts register themselves. */
final class NodeMeters {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMeters.class);
    private static final long SPACE_MILLIS = 60_000;

    private NodeMeters() {}

    static void register(PrometheusMeterRegistry registry, NodeConfig config, NodeInfo info) {
        ProcessMeters.registerBuild(registry, info.version());
        Gauge.builder("windlass_ready", () -> info.trouble().isEmpty() ? 1 : 0)
                .description("1 while the node is ready, as /health/ready reports")
                .register(registry);
        certificates(config).forEach(file -> CertificateMeters.register(registry, file));
    }

    static void countRefusals(MeterRegistry registry) {
        FunctionCounter.builder("windlass_overloaded", Shed.COMMANDS, Shed::sum)
                .description("Requests rejected because the node was overloaded")
                .register(registry);
    }

    /**
     * Registers the process and disk meters. Also checks for low disk space once a minute, on a
     * worker because the check may block.
     */
    static void registerProcess(MeterRegistry registry, Vertx vertx, Path data) {
        ProcessMeters.register(registry, data);
        RaftWarnings.count((LoggerContext) LoggerFactory.getILoggerFactory(), registry);
        File directory = data.toAbsolutePath().toFile();
        LowSpace space = new LowSpace(directory.toString());
        vertx.setPeriodic(
                1,
                SPACE_MILLIS,
                timer -> vertx.executeBlocking(() -> space.look(directory.getUsableSpace(), directory.getTotalSpace()))
                        .onSuccess(news -> news.ifPresent(LOG::warn)));
    }

    private static Stream<String> certificates(NodeConfig config) {
        Optional<PeerTls> peers = config.peers().tls();
        return Stream.of(
                        config.http().settings().tls().map(TlsFiles::certificate),
                        peers.map(tls -> tls.own().certificate()),
                        peers.map(PeerTls::authority))
                .flatMap(Optional::stream)
                .distinct();
    }
}
