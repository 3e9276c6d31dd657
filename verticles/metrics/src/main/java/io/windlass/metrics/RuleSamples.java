package io.windlass.metrics;

import io.windlass.metrics.alerting.SampleSink;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** The samples of all tenants, as rules read and write them. */
record RuleSamples(SampleStores stores) {
    /** The samples of a tenant; none if it has no store. */
    SampleSource of(int tenant) {
        try {
            return stores.find(tenant).<SampleSource>map(store -> store).orElse(SampleSource.EMPTY);
        } catch (IOException trouble) {
            throw new UncheckedIOException(trouble);
        }
    }

    /** Takes the samples of recording rules. */
    SampleSink sink(int tenant) {
        return (time, samples) -> {
            try {
                SampleStore store = stores.of(tenant);
                store.checkRoom();
                SampleBatch batch = store.batch().derived();
                List<String> faults = new ArrayList<>();
                samples.forEach((labels, sample) -> {
                    try {
                        batch.series(labels);
                        sample.histogram(0)
                                .ifPresentOrElse(
                                        histogram -> batch.add(time, histogram),
                                        () -> batch.add(time, sample.value(0)));
                    } catch (WireException malformed) {
                        batch.refuse();
                        faults.add(malformed.getMessage());
                    }
                });
                if (store.add(batch).refused() > 0) {
                    throw QueryException.execution(
                            faults.isEmpty() ? store.cardinality().refusal() : faults.get(0));
                }
            } catch (WireException malformed) {
                throw QueryException.execution(malformed.getMessage());
            } catch (NoRoomException | IOException refused) {
                throw QueryException.unavailable(refused.getMessage());
            }
        };
    }
}
