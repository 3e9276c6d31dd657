package io.windlass.metrics.scrape.job;

import io.windlass.edge.node.outbound.HttpUrl;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Durations;
import io.windlass.metrics.promql.syntax.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Makes the targets of a job from what is discovered.
 *
 * @param usual the labels of a target that does not have them itself
 * @param isShort whether the job is in the short form, whose path is taken as written and whose
 *     time-out may be longer than its interval
 */
public record TargetRules(
        String pool,
        Map<String, String> usual,
        Map<String, List<String>> parameters,
        Relabeling relabeling,
        ScrapeOptions options,
        boolean isShort) {
    static final Pattern HOST_AND_PORT = Pattern.compile("[\\w.\\-\\[\\]:]+");
    static final String ADDRESS = "__address__";
    static final String SCHEME = "__scheme__";
    static final String PATH = "__metrics_path__";
    static final String INTERVAL = "__scrape_interval__";
    static final String TIMEOUT = "__scrape_timeout__";
    static final String PARAMETER = "__param_";

    /** The labels of a target before relabeling. */
    public Labels discovered(String address, TargetGroup group) {
        Map<String, String> labels = new TreeMap<>(group.labels());
        labels.values().removeIf(String::isEmpty);
        usual.forEach(labels::putIfAbsent);
        labels.put(ADDRESS, address);
        return Labels.of(labels);
    }

    /**
     * Relabels a target; empty if it is dropped.
     *
     * @throws QueryException if its labels make no target
     */
    public Optional<Target> target(int tenant, Labels discovered) {
        Map<String, String> labels = discovered.asMap();
        if (!relabeling.apply(labels)) {
            return Optional.empty();
        }
        String url = url(labels);
        long interval = Durations.millis(labels.getOrDefault(INTERVAL, ""));
        long timeout = Durations.millis(labels.getOrDefault(TIMEOUT, ""));
        if (interval < JobDefaults.INTERVAL_MILLIS_MIN || timeout == 0 || (timeout > interval && !isShort)) {
            throw QueryException.badData(INTERVAL + " has to be at least 100ms, and " + TIMEOUT + " at most as long");
        }
        labels.putIfAbsent("instance", labels.get(ADDRESS));
        labels.keySet().removeIf(name -> name.startsWith("__"));
        return Optional.of(new Target(tenant, pool, url, Labels.of(labels), discovered, interval, timeout, options));
    }

    private String url(Map<String, String> labels) {
        String address = labels.getOrDefault(ADDRESS, "");
        String origin = labels.getOrDefault(SCHEME, "") + "://" + address;
        if (!HOST_AND_PORT.matcher(address).matches()) {
            throw QueryException.badData("a target is host:port, not " + shown(address));
        }
        if (!isShort && HttpUrl.read(origin).isEmpty()) {
            throw QueryException.badData(origin + " is not an http or https URL");
        }
        String path = labels.getOrDefault(PATH, "");
        String url = origin + (path.startsWith("/") ? "" : "/") + (isShort ? path : escaped(path));
        String query = query(labels);
        return query.isEmpty() ? url : url + (url.contains("?") ? "&" : "?") + query;
    }

    /** Omits what may be a login. */
    private static String shown(String address) {
        return '"' + address.substring(address.lastIndexOf('@') + 1) + '"';
    }

    /** A label replaces the first value of its parameter. */
    private String query(Map<String, String> labels) {
        Map<String, List<String>> all = new TreeMap<>(parameters);
        labels.forEach((label, value) -> {
            if (label.startsWith(PARAMETER)) {
                String name = label.substring(PARAMETER.length());
                List<String> values = new ArrayList<>(List.of(value));
                all.getOrDefault(name, List.of()).stream().skip(1).forEach(values::add);
                all.put(name, values);
            }
        });
        StringJoiner query = new StringJoiner("&");
        all.forEach((name, values) ->
                values.forEach(value -> query.add(Escapes.forUrl(name) + "=" + Escapes.forUrl(value))));
        return query.toString();
    }

    private static String escaped(String path) {
        String escaped = Escapes.forUrl(path).replace("+", "%20");
        for (char kept : "/$&+,:;=@".toCharArray()) {
            escaped = escaped.replace(Escapes.forUrl(String.valueOf(kept)), String.valueOf(kept));
        }
        return escaped;
    }
}
