package io.windlass.kernel.format;

import io.windlass.kernel.export.ExportFeature;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.idempotency.IdempotencyFeature;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The events that the kernel itself logs. */
class KernelLayoutTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden");

    @Test
    void eventsInLogsAreReadAsTheyWere() throws IOException {
        GoldenEvents.check(FormatFeature.ONLY, GOLDEN.resolve("format/events.txt"));
        GoldenEvents.check(ExportFeature.ONLY, GOLDEN.resolve("export/events.txt"));
        GoldenEvents.check(IdempotencyFeature.MONEY, GOLDEN.resolve("idempotency/events.txt"));
    }
}
