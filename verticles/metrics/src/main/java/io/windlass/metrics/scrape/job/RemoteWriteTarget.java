package io.windlass.metrics.scrape.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.wire.Urls;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.metrics.config.Globals;
import io.windlass.metrics.config.HttpConfig;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.OutgoingSamples.HistogramForm;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * A store that gets the samples of a tenant by remote_write.
 *
 * @param name names its queue on disk
 * @param relabeling returns no labels for a series that is not sent
 */
public record RemoteWriteTarget(
        String name,
        String url,
        Map<String, String> headers,
        HttpOptions http,
        long timeoutMillis,
        UnaryOperator<Labels> relabeling,
        HistogramForm histograms) {
    public static final long TIMEOUT_MILLIS = 30_000;
    private static final int COUNT_MAX = 8;
    private static final String MEMBER = "remote_write";

    /** Reads those of a {@code prometheus.yml}. A faulty one is left out with a warning, so that the jobs run. */
    public static List<RemoteWriteTarget> all(Section file, LongConsumer memory) {
        Map<String, String> external = Globals.read(file.section("global")).externalLabels();
        Map<String, RemoteWriteTarget> all = new LinkedHashMap<>();
        int index = 0;
        for (JsonNode node : file.has(MEMBER) ? file.node().path(MEMBER) : List.<JsonNode>of()) {
            try {
                Section entry = Section.of(node, "[" + index++ + "]");
                RemoteWriteTarget one = read(entry, external, memory);
                if (all.size() == COUNT_MAX || all.putIfAbsent(one.name, one) != null) {
                    throw entry.invalid(
                            "name", "a file may have " + COUNT_MAX + " entries, with different names or URLs");
                }
                entry.warnings().forEach(warning -> file.warn(MEMBER, warning));
            } catch (QueryException faulty) {
                file.ignore(MEMBER, "an entry gets no samples: " + faulty.getMessage());
            }
        }
        return List.copyOf(all.values());
    }

    /** Refuses a file that still has one of the {@code ended} destinations, as a faulty entry. */
    static void checkRemoved(Section file, Set<String> ended) {
        JsonNode entries = file.node().path(MEMBER);
        if (!ended.isEmpty() && file.has(MEMBER) && !entries.isArray()) {
            throw file.invalid(MEMBER, "it has to be a list");
        }
        for (JsonNode entry : entries) {
            String url = Urls.masked(entry.path("url").asText());
            if (ended.contains(queueName(entry.path("name").asText(url)))) {
                throw QueryException.badData(
                        "the file would stop a remote_write that works: " + String.join("; ", file.warnings()));
            }
        }
    }

    private static String queueName(String nameOrUrl) {
        return UUID.nameUUIDFromBytes(nameOrUrl.getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private static RemoteWriteTarget read(Section entry, Map<String, String> external, LongConsumer memory) {
        for (String name :
                List.of("queue_config", "metadata_config", "send_exemplars", "round_robin_dns", "protobuf_message")) {
            if (entry.has(name)) {
                entry.warn(name, "the node sends only samples, by remote_write 1.0, one request at a time");
            }
        }
        String url = HttpConfig.url(entry, "url");
        Relabeling steps = Relabeling.read(entry, "write_relabel_configs", memory);
        RemoteWriteTarget read = new RemoteWriteTarget(
                queueName(entry.text("name").orElse(Urls.masked(url))),
                url,
                HttpConfig.plainHeaders(entry.section("headers")),
                HttpConfig.read(entry),
                entry.duration("remote_timeout").filter(set -> set > 0).orElse(TIMEOUT_MILLIS),
                labels -> {
                    Map<String, String> sent = labels.asMap();
                    external.forEach(sent::putIfAbsent);
                    return steps.apply(sent) ? Labels.of(sent) : Labels.EMPTY;
                },
                entry.flag("send_native_histograms", true) ? HistogramForm.NATIVE : HistogramForm.NONE);
        entry.end();
        entry.refuseUnsupported();
        return read;
    }
}
