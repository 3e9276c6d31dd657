package io.windlass.metrics.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.ports.memory.PartMemory;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MetricMetadataTest {
    @Test
    void aDescriptionThatNobodySendsForADayLeavesMemory() {
        PartMemory part = PartMemory.alone("series", 1_000_000);
        MetricMetadata metadata = new MetricMetadata(part.of("metrics"));
        MetricMetadata.Entry entry = new MetricMetadata.Entry("gauge", "Load.", "");
        metadata.put(0, "kept", entry);
        long used = part.used();
        metadata.put(0, "ended", entry);
        for (int hour = 0; hour <= 24; hour++) {
            assertEquals(entry, metadata.find(0, "ended"));
            metadata.put(0, "kept", entry);
            metadata.age();
        }

        assertEquals(Set.of("kept"), metadata.all(0, Optional.empty()).keySet());
        assertEquals(used, part.used());
    }
}
