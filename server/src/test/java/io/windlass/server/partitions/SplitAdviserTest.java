package io.windlass.server.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.windlass.kernel.answer.Answer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitAdviserTest {
    @ParameterizedTest
    @CsvSource({"4002,loop,0.9,50,1", "1,disk,0.9,1,0", "1,loop,0.5,50,0", "1,memory,0.9,50,0", "1001,loop,0.9,50,0"})
    void aSplitIsAdvisedOnlyIfItRelievesAFullPartition(
            String partition, String resource, double share, long siblingRows, double advised) {
        MeterRegistry registry = new SimpleMeterRegistry();
        Gauge.builder("windlass_partition_utilization", () -> share)
                .tags("partition", partition, "resource", resource)
                .register(registry);
        Answer dryRun = Answer.done(new SplitPrice(out -> {}, List.of(50L, siblingRows), List.of(), false));
        SplitAdviser adviser =
                new SplitAdviser(registry, kind -> Future.succeededFuture(SplitPrice.isAdvisedBy(dryRun)));

        for (int look = 0; look < SplitAdviser.PERIOD_LOOKS; look++) {
            adviser.look();
        }

        assertEquals(
                advised,
                registry.get("windlass_split_advised")
                        .tag("group", "money")
                        .gauge()
                        .value());
    }
}
