package io.windlass.server.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.windlass.server.it.harness.ManualPages;
import io.windlass.server.it.harness.Session;
import io.windlass.server.it.harness.Workplace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands of the README and of each page of the manual print what the page says. */
class ManualIT {
    private static final int COMMANDS_MIN = 3;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @MethodSource("pagesWithCommands")
    void theCommandsPrintWhatThePageSays(Path page) throws Exception {
        String text = Files.readString(page);
        try (Workplace workplace = new Workplace(directory)) {
            assumeTrue(workplace.hasCurl(), "curl is missing or has no --json (7.82 and newer)");
            workplace.savePrograms(text);
            for (Session.Step step : Session.of(text)) {
                String printed = workplace.run(step.command());
                assertTrue(step.isPrinted(printed), () -> step + " printed\n" + printed);
            }
        }
    }

    static List<Named<Path>> pagesWithCommands() throws IOException {
        List<Named<Path>> pages = new ArrayList<>();
        for (Path page : ManualPages.all()) {
            if (!Session.of(Files.readString(page)).isEmpty()) {
                pages.add(Named.of(page.getFileName().toString(), page));
            }
        }
        assertTrue(pages.size() >= COMMANDS_MIN, () -> "only these have commands: " + pages);
        String only = System.getProperty("windlass.page", "");
        return pages.stream().filter(page -> page.getName().startsWith(only)).toList();
    }

    @Test
    void aDifferenceIsSeen() {
        Session.Step step = Session.of("```console\n$ a \\\n b\nx ... y\n```\n").get(0);
        assertEquals("a \\\n b", step.command());
        assertTrue(step.isPrinted("x 1\r\n2 y\r\n"));
        assertFalse(step.isPrinted("x 1 z"));
        assertFalse(step.isPrinted(""));
    }
}
