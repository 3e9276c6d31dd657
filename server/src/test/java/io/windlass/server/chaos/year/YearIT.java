package io.windlass.server.chaos.year;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scripts/chaos year} in a small size. */
@Tag("release")
@Tag("recovery")
class YearIT {
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aYearOfBusinessLosesNothingAndLeavesNoUnexplainedMemory(@TempDir Path directory) throws Exception {
        YearCampaign.Size small = new YearCampaign.Size(BusinessDay.YEAR, BusinessDay.STRIDE_MAX, 5, 1);

        assertEquals(
                List.of(),
                YearCampaign.run(directory, small, System.out::println).all());
    }
}
