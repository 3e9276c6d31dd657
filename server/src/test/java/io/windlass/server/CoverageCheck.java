package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Coverage;
import io.windlass.server.systems.Features;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Fails for each event or answer that no test of a whole run has met. Its name keeps it out of Maven's own selection:
 * {@code scripts/test --full} runs it alone, after all others.
 */
class CoverageCheck {
    @TestFactory
    Stream<DynamicTest> testsMeetEveryEventAndAnswer() {
        String directory = System.getProperty(Coverage.DIRECTORY);
        assertNotNull(directory, "-D" + Coverage.DIRECTORY + " must name the directory of a whole run");
        return Features.all().stream()
                .map(feature -> DynamicTest.dynamicTest(feature.name(), () -> {
                    Set<String> missing = Coverage.missing(feature, Path.of(directory));
                    assertTrue(
                            missing.isEmpty(),
                            () -> "no test of " + feature.name() + " meets:\n" + String.join("\n", missing) + "\n");
                }));
    }
}
