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
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands of the README and of each page of the manual print what the page says. */
class ManualIT {
    private static final int COMMANDS_MIN = 3;
    private static final List<String> FIRST = List.of("README.md", "quick-start.md");

    @TempDir
    private Path directory;

    @ParameterizedTest(allowZeroInvocations = true)
    @Execution(ExecutionMode.CONCURRENT)
    @MethodSource("firstPages")
    void theFirstCommandsOfANewUserPrintWhatThePageSays(Path page) throws Exception {
        run(page);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @Tag("full")
    @Execution(ExecutionMode.CONCURRENT)
    @MethodSource("otherPages")
    void theCommandsPrintWhatThePageSays(Path page) throws Exception {
        run(page);
    }

    private void run(Path page) throws Exception {
        String text = Files.readString(page);
        try (Workplace workplace = new Workplace(directory)) {
            assumeTrue(workplace.hasCurl(), "curl is missing or has no --json (7.82 and newer)");
            workplace.useCalendarOf(text);
            workplace.savePrograms(text);
            for (Session.Step step : Session.of(text)) {
                String printed = workplace.run(step.command());
                assertTrue(step.isPrinted(printed), () -> step + " printed\n" + printed);
            }
        }
    }

    static Stream<Named<Path>> firstPages() throws IOException {
        return pagesWithCommands().stream().filter(page -> FIRST.contains(page.getName()));
    }

    static Stream<Named<Path>> otherPages() throws IOException {
        return pagesWithCommands().stream().filter(page -> !FIRST.contains(page.getName()));
    }

    private static List<Named<Path>> pagesWithCommands() throws IOException {
        List<Named<Path>> pages = new ArrayList<>();
        for (Path page : ManualPages.all()) {
            if (!Session.of(Files.readString(page)).isEmpty()) {
                pages.add(Named.of(page.getFileName().toString(), page));
            }
        }
        assertTrue(pages.size() >= COMMANDS_MIN, () -> "only these have commands: " + pages);
        assertTrue(pages.stream().map(Named::getName).toList().containsAll(FIRST), pages::toString);
        String only = System.getProperty("windlass.page", "");
        pages.removeIf(page -> !page.getName().startsWith(only));
        assertFalse(pages.isEmpty(), () -> "no page with commands begins with " + only);
        return pages;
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
