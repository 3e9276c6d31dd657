package io.windlass.server.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short {@link Neighbour} on a node with small budgets. */
@Tag("release")
@Tag("neighbour")
class NeighbourIT {
    @TempDir
    private Path mount;

    @Test
    void payersAreNeverRefusedAndEverySystemWorksAgainAfterTheDeletes() throws Exception {
        List<String> settings = List.of("log.segment.bytes=1048576", "memory.parts=live=1%,series=2%");
        List<String> lines = new ArrayList<>();
        try (Tmpfs disk = Tmpfs.of(mount, 64)) {
            Books books = new Neighbour(disk.mount(), settings, "200m", 50, 150).run(lines::add);

            assertEquals(List.of(), books.findings());
            assertTrue(lines.get(lines.size() - 1).contains("limit_reached=true"), lines::toString);
        }
    }
}
