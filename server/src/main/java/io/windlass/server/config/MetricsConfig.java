package io.windlass.server.config;

import io.vertx.core.Vertx;
import io.windlass.edge.external.kafka.KafkaSettings;
import io.windlass.edge.node.outbound.HttpUrl;
import io.windlass.kernel.effect.Outside;
import io.windlass.metrics.forward.ForwardSettings;
import io.windlass.metrics.ingest.KafkaSamples;
import io.windlass.metrics.ingest.QueueSamples;
import io.windlass.metrics.tsdb.SampleTopic;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings of metrics.
 *
 * @param series the limit of active series per tenant
 * @param forward another store that gets all samples
 * @param queueTopic a topic of the node that samples are read from
 * @param kafkaTopic a Kafka topic that samples are read from
 */
public record MetricsConfig(
        int series, ForwardSettings forward, Optional<String> queueTopic, Optional<KafkaSettings> kafkaTopic) {
    private static final int SERIES_MAX = 20_000_000;
    private static final Pattern URL = Pattern.compile("https?://[^/\\s]+/\\S*");

    static MetricsConfig of(Settings settings) {

        return new MetricsConfig(
                settings.number(Setting.METRICS_SERIES, 1, SERIES_MAX),
                forward(settings),
                Optional.of(settings.text(Setting.METRICS_QUEUE_TOPIC)).filter(name -> !name.isEmpty()),
                EnginesConfig.topic(settings, Setting.METRICS_KAFKA_TOPIC));
    }

    private static ForwardSettings forward(Settings settings) {
        String url = settings.text(Setting.METRICS_FORWARD_URL);
        String query = settings.text(Setting.METRICS_FORWARD_QUERY).replaceFirst("/$", "");
        String kind = settings.text(Setting.METRICS_FORWARD_KIND);
        if (!(url + query).isEmpty() && !isUrl(url)) {
            throw new SettingsException(
                    "metrics.forward.url needs http or https and a path, like http://prometheus:9090/api/v1/write");
        }
        boolean isAlike = query.contains(ForwardSettings.TENANT) == url.contains(ForwardSettings.TENANT);
        if (!query.isEmpty() && (!isUrl(query + "/") || query.contains("?") || !isAlike)) {
            throw new SettingsException("metrics.forward.query is the URL in front of /api/v1/query,"
                    + " with {tenant} only if metrics.forward.url has it too");
        }
        if (!(kind + query).isEmpty() && !ForwardSettings.KINDS.contains(kind)) {
            throw new SettingsException("metrics.forward.kind has to be one of " + ForwardSettings.KINDS);
        }
        long mebibytes = settings.number(Setting.METRICS_FORWARD_MEBIBYTES, 1, 1 << 16);
        return new ForwardSettings(url, settings.text(Setting.METRICS_FORWARD_TOKEN), query, kind, mebibytes << 20);
    }

    private static boolean isUrl(String url) {
        return URL.matcher(url).matches()
                && HttpUrl.read(url.replace(ForwardSettings.TENANT, "0")).isPresent();
    }

    /** The topics that the node {@code node} reads. */
    public List<SampleTopic> topics(Vertx vertx, Outside outside, String node) {
        List<SampleTopic> topics = new ArrayList<>();
        queueTopic
                .map(name -> new QueueSamples(outside, vertx.getOrCreateContext(), name, node))
                .ifPresent(topics::add);
        kafkaTopic.map(KafkaSamples::new).ifPresent(topics::add);
        return topics;
    }
}
