package io.windlass.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.metrics.forward.SampleForwarding;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.remote.SampleHolding;
import io.windlass.metrics.scrape.Scrapes;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import java.util.function.ToLongFunction;

/** The meters of the store of samples. */
final class SampleMeters {
    private final MeterRegistry registry;
    private final SampleStores stores;

    SampleMeters(MeterRegistry registry, SampleStores stores) {
        this.registry = registry;
        this.stores = stores;
    }

    void register(RemoteWrite write, SampleForwarding forwarding, SampleHolding holding, Scrapes scrapes) {
        Gauge.builder("windlass.scrape.targets", scrapes, Scrapes::targets)
                .description("Targets that this node scrapes")
                .register(registry);
        Gauge.builder("windlass.samples.catching.up", holding, node -> node.isCatchingUp() ? 1 : 0)
                .description("1 while this node fetches samples that it has missed")
                .register(registry);
        gauge(
                "windlass.samples.series",
                "Active series of all tenants",
                one -> one.cardinality().series());
        gauge(
                "windlass.samples.ended.series",
                "Series that have ended and still have samples",
                one -> one.cardinality().ended());
        gauge("windlass.samples.head", "Samples in memory", SampleStore::samplesInMemory);
        gauge("windlass.samples.bytes", "Size of the sample files in bytes", SampleStore::bytes);
        gauge("windlass.samples.damaged.blocks", "Corrupt blocks of samples", SampleStore::damagedBlocks);
        FunctionCounter.builder("windlass.samples.written", write, RemoteWrite::stored)
                .description("Samples stored from remote_write, OTLP, pushes and topics")
                .register(registry);
        FunctionCounter.builder("windlass.samples.refused", write, RemoteWrite::refused)
                .description("Samples refused from remote_write, OTLP, pushes and topics")
                .register(registry);
        FunctionCounter.builder("windlass.samples.of.refused.series", stores.room(), SampleRoom::refusedSamples)
                .description("Samples from any source whose series was malformed or beyond a limit")
                .register(registry);
        Gauge.builder("windlass.samples.queued.bytes", forwarding, SampleForwarding::queuedBytes)
                .description("Size of the samples that wait on disk for other stores")
                .register(registry);
        FunctionCounter.builder("windlass.samples.forwarded", forwarding, SampleForwarding::sent)
                .description("Samples sent to other stores by remote write")
                .register(registry);
        FunctionCounter.builder("windlass.samples.unforwarded", forwarding, SampleForwarding::lost)
                .description("Samples for other stores that were rejected or dropped")
                .register(registry);
    }

    private void gauge(String name, String description, ToLongFunction<SampleStore> figure) {
        Gauge.builder(name, stores, all -> all.sum(figure))
                .description(description)
                .register(registry);
    }
}
