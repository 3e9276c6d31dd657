package io.windlass.metrics.tsdb;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Selectors;
import java.util.Comparator;
import java.util.List;

/**
 * A deletion that other nodes may have missed.
 *
 * <pre>
 *   tombstone   time of the request i64 | selector as long text | from i64 | to i64
 * </pre>
 */
public record Tombstone(long atMillis, String selector, long fromMillis, long toMillis) {
    /** Newest first. Each node ends the range at its own newest sample, so the end is no part of the identity. */
    static final Comparator<Tombstone> ORDER = Comparator.comparingLong(Tombstone::atMillis)
            .thenComparing(Tombstone::selector)
            .thenComparingLong(Tombstone::fromMillis)
            .reversed();

    static Tombstone read(Source in) {
        return new Tombstone(in.u64(), in.longText(), in.u64(), in.u64());
    }

    byte[] toBytes() {
        return new Sink(Long.SIZE)
                .u64(atMillis)
                .longText(selector)
                .u64(fromMillis)
                .u64(toMillis)
                .toBytes();
    }

    List<Matcher> matchers() {
        return Selectors.parse(selector).stream().map(Matcher::asSpelled).toList();
    }
}
