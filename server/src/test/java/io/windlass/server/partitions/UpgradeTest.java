package io.windlass.server.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.format.FormatFeature;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UpgradeTest {
    private static final int SILENT = 0;
    private static final int PREVIOUS = FormatFeature.OLDEST_WRITTEN;

    @Test
    void oldDataIsRaisedWhenAllNodesReadTheFormat() {
        assertEquals(List.of(), Upgrade.awaited(Map.of("a", PREVIOUS, "b", PREVIOUS)));
    }

    @Test
    void anOlderNodeIsAwaited() {
        assertEquals(List.of("b"), Upgrade.awaited(Map.of("a", FormatFeature.NEWEST, "b", 2)));
    }

    @Test
    void aSilentNodeIsAwaitedOnlyBesideThePreviousRelease() {
        assertEquals(List.of("b"), Upgrade.awaited(Map.of("a", PREVIOUS, "b", SILENT)));
        assertEquals(List.of(), Upgrade.awaited(Map.of("a", FormatFeature.NEWEST, "b", SILENT)));
    }
}
