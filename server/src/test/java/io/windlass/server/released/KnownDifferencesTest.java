package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** An entry covers one result of one step, and fails when that result is gone. */
class KnownDifferencesTest {
    private final KnownDifferences known = KnownDifferences.parse("a.md\t2\tNEW\t403\tCORRECTED\tAny key could.");

    @Test
    void aListedDifferencePassesUntilItIsGone() {
        known.check("a.md", NodeData.NEW, Map.of("2", "status 403"));
        known.check("a.md", NodeData.UPGRADED, Map.of());
        assertFails("a.md", NodeData.NEW, Map.of());
    }

    @Test
    void anotherResultStepProgramOrDataFails() {
        assertFails("a.md", NodeData.NEW, Map.of("2", "status 500"));
        assertFails("a.md", NodeData.NEW, Map.of("2", "status 403", "3", "status 403"));
        assertFails("b.md", NodeData.NEW, Map.of("2", "status 403"));
        assertFails("a.md", NodeData.UPGRADED, Map.of("2", "status 403"));
    }

    private void assertFails(String program, NodeData data, Map<String, String> found) {
        assertThrows(AssertionError.class, () -> known.check(program, data, found));
    }
}
