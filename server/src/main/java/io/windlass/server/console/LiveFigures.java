package io.windlass.server.console;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.search.Search;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.feature.Feature;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The node's cumulative counters for the console. Clients compute rates from two samples, so the
 * node keeps no state. Values without a meter are omitted. Any thread.
 */
public final class LiveFigures implements Document {
    private static final List<String> PORTS = List.of("http", "binary");

    /** The business event of a transfer, whichever events of the log have carried it out. */
    private static final String TRANSFER = "transfer.succeeded";

    private final MeterRegistry registry;
    private final Supplier<List<Integer>> partitions;

    /** The system of each event type. */
    private final Map<String, String> systems = new HashMap<>();

    /** The figures of partitions 1 to {@code partitions}, found in a registry. */
    public LiveFigures(MeterRegistry registry, Supplier<List<Integer>> partitions, List<Feature<?>> features) {
        for (Feature<?> feature : features) {
            feature.events()
                    .forEach(type -> systems.put(type.name(), feature.access().system()));
        }
        this.registry = registry;
        this.partitions = partitions;
    }

    @Override
    public void write(DocumentWriter out) {
        out.number("nanos", System.nanoTime());
        List<Document> all = partitions.get().stream().map(this::partition).toList();
        out.list("partitions", all);
        List<Document> ports = PORTS.stream().map(this::port).toList();
        out.list("ports", ports);
        out.object("systems", this::systems);
        out.list(
                "replicas",
                registry.find("windlass_replica_lag_seconds").gauges().stream()
                        .map(LiveFigures::replica)
                        .toList());
    }

    /** Writes the events of each system; locations and samples count as events. */
    private void systems(DocumentWriter out) {
        Map<String, Double> sums = new TreeMap<>();
        for (Counter counter : registry.find("windlass_events").counters()) {
            String system = systems.get(counter.getId().getTag("type"));
            if (system != null) {
                sums.merge(system, counter.count(), Double::sum);
            }
        }
        sums.merge("friends", total("windlass_history_locations"), Double::sum);
        sums.merge("metrics", total("windlass.samples.written"), Double::sum);
        sums.forEach((system, sum) -> out.number(system, sum.longValue()));
    }

    private double total(String meter) {
        return registry.find(meter).functionCounters().stream()
                .mapToDouble(FunctionCounter::count)
                .sum();
    }

    private static Document replica(Gauge lag) {
        return out -> {
            out.text("partition", lag.getId().getTag("partition"));
            out.number("lag_micros", (long) (lag.value() * TimeUnit.SECONDS.toMicros(1)));
        };
    }

    private Document partition(int number) {
        return out -> {
            out.number("partition", number);
            gauge(out, "position", of("windlass_position", number));
            counter(out, "events", of("windlass_events", number));
            counter(out, "transfers", of("windlass_business_events", number).tag("type", TRANSFER));
            counter(out, "bytes", of("windlass_log_bytes", number));
            timer(out, "frame", of("windlass_frame_commit", number));
            timer(out, "sync", of("windlass_log_sync", number));
        };
    }

    private Search of(String meter, int partition) {
        return registry.find(meter).tag("partition", Integer.toString(partition));
    }

    /** The connections and answers of a port. */
    private Document port(String name) {
        return out -> {
            out.text("port", name);
            gauge(out, "connections", registry.find("windlass." + name + ".connections"));
            Collection<Timer> timers =
                    registry.find("windlass." + name + ".latency").timers();
            if (!timers.isEmpty()) {
                out.number("answers", timers.stream().mapToLong(Timer::count).sum());
                out.list("latencies", latencies(timers));
            }
        };
    }

    private static void gauge(DocumentWriter out, String field, Search found) {
        Gauge gauge = found.gauge();
        if (gauge != null) {
            out.number(field, (long) gauge.value());
        }
    }

    /** Writes the sum of the counters in {@code found}. */
    private static void counter(DocumentWriter out, String field, Search found) {
        Collection<Counter> counters = found.counters();
        if (!counters.isEmpty()) {
            out.number(
                    field, (long) counters.stream().mapToDouble(Counter::count).sum());
        }
    }

    private static void timer(DocumentWriter out, String what, Search found) {
        Timer timer = found.timer();
        if (timer != null) {
            out.number(what + "s", timer.count());
            out.number(what + "_nanos", (long) timer.totalTime(TimeUnit.NANOSECONDS));
        }
    }

    /** The number of answers within each bound, over all timers; cumulative. */
    private static List<Document> latencies(Collection<Timer> timers) {
        Map<Double, Double> counts = new TreeMap<>();
        for (Timer timer : timers) {
            for (CountAtBucket bucket : timer.takeSnapshot().histogramCounts()) {
                double micros = bucket.bucket(TimeUnit.MICROSECONDS);
                counts.merge(micros, bucket.count(), Double::sum);
            }
        }
        List<Document> buckets = new ArrayList<>();
        counts.forEach((micros, count) -> buckets.add(out -> {
            out.number("micros", micros.longValue());
            out.number("count", count.longValue());
        }));
        return buckets;
    }
}
