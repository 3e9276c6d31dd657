package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.record.rooms.RoomsFeature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoverageTest {
    private final Feature<?> feature = new RoomsFeature();

    @TempDir
    private Path directory;

    @Test
    void anEventIsMissingUntilSomeProcessHasAppliedIt() throws IOException {
        Set<String> expected = Coverage.missing(feature, directory);
        for (var type : feature.events()) {
            if (type.version() == 1) {
                new Coverage(Optional.of(directory)).applied(feature, type.number());
                assertTrue(expected.remove("event " + type.name()), type::name);
                assertEquals(expected, Coverage.missing(feature, directory));
            }
        }
    }

    @Test
    void aSuccessCountsOnlyForItsRoute() throws IOException {
        Set<String> expected = Coverage.missing(feature, directory);
        String success = expected.stream()
                .filter(name -> name.endsWith(" DONE"))
                .findFirst()
                .orElseThrow();
        new Coverage(Optional.of(directory)).add(success);
        expected.remove(success);
        assertEquals(expected, Coverage.missing(feature, directory));
    }
}
