package io.windlass.metrics;

import io.windlass.metrics.alerting.SampleSink;
import io.windlass.metrics.promql.QueryException;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** The samples of all tenants, as rules read and write them. */
record RuleSamples(SampleStores stores) {
    /** The samples of a tenant; none if it has no store. */
    SampleSource of(int tenant) {
        try {
            return stores.find(tenant)
                    .<SampleSource>map(store -> store)
                    .orElse((matchers, from, to, budget) -> List.of());
        } catch (IOException trouble) {
            throw new UncheckedIOException(trouble);
        }
    }

    /** Takes the samples of recording rules. */
    SampleSink sink(int tenant) {
        return (time, samples) -> {
            try {
                SampleBatch batch = stores.of(tenant).batch();
                samples.forEach(
                        (labels, value) -> {
                            batch.series(labels);
                            batch.add(time, value);
                        });
                stores.of(tenant).add(batch);
            } catch (WireException | IOException refused) {
                throw QueryException.execution(refused.getMessage());
            }
        };
    }
}
