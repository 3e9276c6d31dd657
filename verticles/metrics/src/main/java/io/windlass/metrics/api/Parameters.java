package io.windlass.metrics.api;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.windlass.kernel.field.PlainText;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.syntax.Durations;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;

/** The parameters of a request, from its address and from a form in its body. */
final class Parameters {
    static final String TYPE = "Content-Type";
    static final String IF_MATCH = "If-Match";
    static final String ENCODING = "Content-Encoding";

    private static final String HEADER = "header:";
    private static final double SECONDS_MAX = Long.MAX_VALUE / 1e6;
    private static final long MILLIS = 1_000;

    private final Map<String, List<String>> values = new HashMap<>();

    /**
     * Parses a query string and a form body.
     *
     * @throws QueryException if they are not encoded as addresses are
     */
    Parameters(String query, String form) {
        for (String text : List.of(form, query)) {
            try {
                // The decoder would silently drop what follows a number sign, or exceeds its maximum.
                new QueryStringDecoder(text.replace("#", "%23"), StandardCharsets.UTF_8, false, Integer.MAX_VALUE)
                        .parameters()
                        .forEach((name, all) -> values.computeIfAbsent(name, any -> new ArrayList<>())
                                .addAll(all));
            } catch (IllegalArgumentException malformed) {
                throw QueryException.badData("the parameters are not URL-encoded: write % as %25");
            }
        }
    }

    /** Sets a header as a parameter, so that it reaches the node that answers. */
    Parameters withHeader(String name, String value) {
        values.put(HEADER + name, List.of(value));
        return this;
    }

    void replace(String name, UnaryOperator<String> change) {
        values.computeIfPresent(name, (same, all) -> all.stream().map(change).toList());
    }

    /** A header in lower case; empty if there is none. */
    String header(String name) {
        return first(HEADER + name).orElse("").strip().toLowerCase(Locale.ROOT);
    }

    /** Encodes the parameters as a form body. */
    String encoded() {
        return encoded(values.keySet());
    }

    String encoded(Collection<String> names) {
        StringJoiner form = new StringJoiner("&");
        names.forEach(name -> all(name).forEach(value -> form.add(encoded(name) + "=" + encoded(value))));
        return form.toString();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    Collection<String> names() {
        return values.keySet();
    }

    /** Refuses any parameter but the {@code known} ones. */
    void refuseOthers(List<String> known) {
        for (String name : names()) {
            if (!name.startsWith(HEADER) && !known.contains(name)) {
                throw invalid(name, "this request takes only " + String.join(", ", known));
            }
        }
    }

    List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    /** The first value of a parameter that is not empty. */
    Optional<String> first(String name) {
        return all(name).stream().filter(value -> !value.isEmpty()).findFirst();
    }

    String needed(String name) {
        return first(name).orElseThrow(() -> invalid(name, "it is missing"));
    }

    /** A time as seconds since 1970 or as RFC 3339, in milliseconds. */
    Optional<Long> time(String name) {
        return first(name).map(text -> time(name, text));
    }

    private static long time(String name, String text) {
        Optional<Long> seconds = seconds(text);
        if (seconds.isPresent()) {
            return seconds.get();
        }
        try {
            return OffsetDateTime.parse(text).toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException malformed) {
            throw invalid(name, "cannot parse \"" + text + "\" to a valid timestamp");
        }
    }

    /** A duration as seconds or as {@code 1m30s}, in milliseconds. */
    Optional<Long> duration(String name) {
        return first(name).map(text -> seconds(text).orElseGet(() -> duration(name, text)));
    }

    private static long duration(String name, String text) {
        try {
            return Durations.millis(text);
        } catch (QueryException malformed) {
            throw invalid(name, "cannot parse \"" + text + "\" to a valid duration");
        }
    }

    /** A number from 1 on; empty if there is none, or 0, which stands for no limit. */
    Optional<Integer> limit(String name) {
        return first(name)
                .map(text -> PlainText.whole(text)
                        .filter(limit -> limit == limit.intValue())
                        .orElseThrow(() -> invalid(name, "it has to be a whole number")))
                .map(Long::intValue)
                .filter(limit -> limit > 0);
    }

    /** The plus of an exponent arrives as a space, unless the client has escaped it. */
    private static Optional<Long> seconds(String text) {
        double seconds = Numbers.parse(text.strip().replaceFirst("(?<=[0-9][eE]) ", "+"));
        return Math.abs(seconds) < SECONDS_MAX ? Optional.of(Math.round(seconds * MILLIS)) : Optional.empty();
    }

    private static QueryException invalid(String name, String why) {
        return QueryException.badData("invalid parameter \"" + name + "\": " + why);
    }
}
