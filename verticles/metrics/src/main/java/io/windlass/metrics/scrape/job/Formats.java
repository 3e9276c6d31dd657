package io.windlass.metrics.scrape.job;

import io.windlass.metrics.config.Section;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * The formats that a scrape asks for.
 *
 * @param protocols by preference, as {@code scrape_protocols} names them
 * @param escaping how a target writes names with other letters than those of ASCII names
 * @param isLegacy whether such names fail a scrape
 */
public record Formats(List<String> protocols, String escaping, boolean isLegacy) {
    private static final String UTF8 = "allow-utf-8";
    private static final String PROTOBUF = "PrometheusProto";
    private static final String AGENT = "let a Prometheus agent scrape it and send by remote_write";
    private static final List<String> ESCAPINGS = List.of(UTF8, "underscores", "dots", "values");
    private static final Map<String, String> TYPES = Map.of(
            "OpenMetricsText1.0.0", "application/openmetrics-text;version=1.0.0",
            "OpenMetricsText0.0.1", "application/openmetrics-text;version=0.0.1",
            "PrometheusText1.0.0", "text/plain;version=1.0.0",
            "PrometheusText0.0.4", "text/plain;version=0.0.4");

    static final Formats USUAL = new Formats(
            List.of("OpenMetricsText1.0.0", "OpenMetricsText0.0.1", "PrometheusText1.0.0", "PrometheusText0.0.4"),
            UTF8,
            false);

    /** Reads the members that a job and {@code global} both have. */
    static Formats read(Section config, Formats usual) {
        if (config.flag("scrape_native_histograms", false)) {
            config.warn("scrape_native_histograms", "scrapes keep the classic buckets; for native ones, " + AGENT);
        }
        if (config.flag("convert_classic_histograms_to_nhcb", false)) {
            config.unsupported("convert_classic_histograms_to_nhcb", "scrapes keep classic histograms only: " + AGENT);
        }
        // Classic histograms are scraped whatever these say.
        config.flag("always_scrape_classic_histograms", true);
        config.flag("scrape_classic_histograms", true);
        String scheme = config.text("metric_name_validation_scheme").orElse("");
        if (!List.of("", "utf8", "legacy").contains(scheme)) {
            throw config.invalid("metric_name_validation_scheme", "it has to be utf8 or legacy");
        }
        boolean isLegacy = scheme.isEmpty() ? usual.isLegacy : scheme.equals("legacy");
        String implied = scheme.isEmpty() ? usual.escaping : isLegacy ? "underscores" : UTF8;
        String escaping = config.text("metric_name_escaping_scheme")
                .filter(text -> !text.isEmpty())
                .orElse(implied);
        if (!ESCAPINGS.contains(escaping)) {
            throw config.invalid("metric_name_escaping_scheme", "it has to be one of " + ESCAPINGS);
        }
        return new Formats(protocols(config, usual.protocols), escaping, isLegacy);
    }

    private static List<String> protocols(Section config, List<String> usual) {
        String name = "scrape_protocols";
        List<String> all = config.texts(name);
        List<String> texts =
                all.stream().filter(one -> isText(config, name, one)).distinct().toList();
        if (all.contains(PROTOBUF) && texts.isEmpty()) {
            config.unsupported(name, "scrapes read no protobuf: add a text format, or " + AGENT);
        } else if (all.contains(PROTOBUF)) {
            config.warn(name, "scrapes ask for the text formats only");
        }
        return texts.isEmpty() ? usual : texts;
    }

    private static boolean isText(Section config, String name, String protocol) {
        if (!protocol.equals(PROTOBUF) && !TYPES.containsKey(protocol)) {
            throw config.invalid(name, "the protocols are " + USUAL.protocols);
        }
        return TYPES.containsKey(protocol);
    }

    /** The type that a page has if its {@code Content-Type} names no format. */
    static String fallback(Section job) {
        String name = "fallback_scrape_protocol";
        String protocol = job.has(name) ? job.text(name).orElseThrow() : "PrometheusText0.0.4";
        if (!isText(job, name, protocol)) {
            job.unsupported(name, "scrapes read no protobuf: " + AGENT);
        }
        return TYPES.getOrDefault(protocol, "text/plain");
    }

    /** The header {@code Accept}. */
    String accept() {
        StringJoiner header = new StringJoiner(",");
        int weight = TYPES.size() + 2;
        for (String protocol : protocols) {
            String names = protocol.endsWith("1.0.0") ? ";escaping=" + escaping : "";
            header.add(TYPES.get(protocol) + names + ";q=0." + weight--);
        }
        return header.add("*/*;q=0." + weight).toString();
    }
}
