package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

/** A signal may stop a node at any step of its start. */
class EarlyStopTest {
    @RepeatedTest(2)
    void aStopDuringTheStartIsNoFailure(@TempDir Path data) throws IOException {
        LocalNode node = new LocalNode(data, List.of());

        node.close();

        assertEquals(Optional.empty(), node.failure());
    }
}
