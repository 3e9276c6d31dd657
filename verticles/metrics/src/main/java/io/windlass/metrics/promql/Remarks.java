package io.windlass.metrics.promql;

import io.windlass.metrics.promql.math.Quantiles;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.syntax.Lexer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The warnings and infos that accompany a result. As in Prometheus, a message stands once, with the
 * position that it had last, and those beyond ten of a kind are counted.
 */
final class Remarks {
    private static final int SHOWN_MAX = 10;
    private static final int COUNTED_MAX = 10_000;

    private final String query;
    private final Kind warnings = new Kind("warning");
    private final Kind infos = new Kind("info");

    private record Remark(Supplier<String> details, int position) {}

    private final class Kind {
        private final String word;
        private final Map<String, Remark> shown = new LinkedHashMap<>();

        /** The hashes of the messages beyond those. */
        private final Set<Integer> omitted = new HashSet<>();

        Kind(String word) {
            this.word = word;
        }

        void add(String message, Remark remark) {
            if (shown.size() < SHOWN_MAX || shown.containsKey(message)) {
                shown.put(message, remark);
            } else if (omitted.size() < COUNTED_MAX) {
                omitted.add(message.hashCode());
            }
        }

        List<String> texts() {
            List<String> texts = new ArrayList<>();
            shown.forEach((message, remark) -> {
                String place = Lexer.place(query, remark.position());
                texts.add("PromQL %s: %s%s (%s)"
                        .formatted(word, message, remark.details().get(), place));
            });
            if (!omitted.isEmpty()) {
                texts.add(omitted.size() + " more " + word + " annotations omitted");
            }
            return List.copyOf(texts);
        }
    }

    Remarks(String query) {
        this.query = query;
    }

    /** The end of a message that names a metric, if the series has a name. */
    static String naming(String metric) {
        return metric.isEmpty() ? "" : " for metric name " + Labels.quoted(metric);
    }

    void warn(String message, int position) {
        warnings.add(message, new Remark(() -> "", position));
    }

    void inform(String message, int position) {
        inform(message, () -> "", position);
    }

    /** Adds an info whose {@code details} are known at the end of the query. */
    void inform(String message, Supplier<String> details, int position) {
        infos.add(message, new Remark(details, position));
    }

    /** Warns of the values of a quantile's parameter that do not lie between 0 and 1. */
    void checkQuantiles(double[] shares, int position) {
        int warned = 0;
        for (int i = 0; i < shares.length && warned < COUNTED_MAX; i++) {
            boolean isRepeated = i > 0 && Double.compare(shares[i], shares[i - 1]) == 0;
            if (!isRepeated && !Quantiles.isShare(shares[i])) {
                warned++;
                warn("quantile value should be between 0 and 1, got " + Numbers.general(shares[i]), position);
            }
        }
    }

    List<String> warnings() {
        return warnings.texts();
    }

    List<String> infos() {
        return infos.texts();
    }
}
