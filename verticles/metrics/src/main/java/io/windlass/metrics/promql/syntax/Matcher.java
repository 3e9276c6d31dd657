package io.windlass.metrics.promql.syntax;

import com.google.re2j.Pattern;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import java.util.function.LongConsumer;

/**
 * A condition on one label. A regular expression has to match the whole value, in the syntax of RE2
 * and in time linear to the value. A series without the label has the empty value.
 *
 * <p>Scrapes store {@code le="1"} and {@code quantile="1"} as {@code "1.0"}, so both spellings match.
 */
public final class Matcher {

    /** Kinds of conditions, with their operators. */
    public enum Kind {
        EQUAL("="),
        NOT_EQUAL("!="),
        MATCHES("=~"),
        NOT_MATCHES("!~");

        private final String sign;

        Kind(String sign) {
            this.sign = sign;
        }

        public String sign() {
            return sign;
        }
    }

    private final String name;
    private final Kind kind;
    private final String value;
    private final Pattern pattern;

    /** The value as a scrape stores it; null if the spelling counts. */
    private final String bound;

    private Matcher(String name, Kind kind, String value, Pattern pattern, boolean isBound) {
        this.name = name;
        this.kind = kind;
        this.value = value;
        this.pattern = pattern;
        this.bound = isBound ? Numbers.bound(value) : null;
    }

    /**
     * Creates a matcher.
     *
     * @throws QueryException if the value of {@code =~} or {@code !~} is no regular expression
     */
    public static Matcher of(String name, Kind kind, String value) {
        return of(name, kind, value, bytes -> {});
    }

    /** The same; {@code memory} gets the bytes of a regular expression before it is compiled. */
    public static Matcher of(String name, Kind kind, String value, LongConsumer memory) {
        boolean literal = kind == Kind.EQUAL || kind == Kind.NOT_EQUAL;
        return new Matcher(name, kind, value, literal ? null : Regex.pattern(value, false, memory), isBound(name));
    }

    static boolean isBound(String label) {
        return label.equals("le") || label.equals("quantile");
    }

    public String name() {
        return name;
    }

    public Kind kind() {
        return kind;
    }

    public String value() {
        return value;
    }

    /** Whether {@link #value} is the only text that matches, so that an index can look it up. */
    public boolean isExact() {
        return kind == Kind.EQUAL && bound == null;
    }

    /** Returns a matcher for deletions: it selects only the spelling that it names, but excludes both. */
    public Matcher asSpelled() {
        return kind == Kind.EQUAL || kind == Kind.MATCHES ? new Matcher(name, kind, value, pattern, false) : this;
    }

    public boolean matches(String candidate) {
        return switch (kind) {
            case EQUAL -> isValue(candidate);
            case NOT_EQUAL -> !isValue(candidate);
            case MATCHES -> fitsPattern(candidate);
            case NOT_MATCHES -> !fitsPattern(candidate);
        };
    }

    public boolean matches(Labels labels) {
        return matches(labels.get(name));
    }

    private boolean isValue(String candidate) {
        return value.equals(candidate) || (bound != null && bound.equals(Numbers.bound(candidate)));
    }

    private boolean fitsPattern(String candidate) {
        return pattern.matches(candidate)
                || (bound != null
                        && candidate.endsWith(".0")
                        && pattern.matches(candidate.substring(0, candidate.length() - 2)));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Matcher matcher
                && name.equals(matcher.name)
                && kind == matcher.kind
                && value.equals(matcher.value);
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + value.hashCode();
    }

    @Override
    public String toString() {
        return name + kind.sign + Labels.quoted(value);
    }
}
