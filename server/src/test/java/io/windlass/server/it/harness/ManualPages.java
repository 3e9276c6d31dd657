package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The README and the pages of the manual, as files of the project. */
public final class ManualPages {
    private static final Path README = Project.root().resolve("README.md");
    private static final Path MANUAL = Project.root().resolve("server/manual");

    private ManualPages() {}

    /** All of them. */
    public static List<Path> all() throws IOException {
        try (Stream<Path> files = Files.list(MANUAL)) {
            Stream<Path> pages =
                    files.filter(file -> file.toString().endsWith(".md")).sorted();
            return Stream.concat(Stream.of(README), pages).toList();
        }
    }

    /** The text of a page of the manual. */
    public static String read(String name) throws IOException {
        return Files.readString(MANUAL.resolve(name + ".md"));
    }

    /**
     * Asserts that {@code generated} is all that follows {@code mark} on a page. With {@code
     * -Dwindlass.update=true} it writes the page first.
     */
    public static void assertGenerated(String name, String mark, String generated) throws IOException {
        String page = read(name);
        assertTrue(page.contains(mark), () -> name + ".md has lost the line " + mark);
        String wanted = page.substring(0, page.indexOf(mark)) + mark + generated;
        if (Boolean.getBoolean("windlass.update")) {
            Files.writeString(MANUAL.resolve(name + ".md"), wanted);
        }
        assertTrue(wanted.equals(read(name)), name + ".md is stale: run this test with -Dwindlass.update=true");
    }

    /** The time of the event loops for a transfer between partitions, in local ones, as the report has it. */
    public static double sagaCost() throws IOException {
        int ratioColumn = 5;
        String row = Files.readAllLines(Project.root().resolve("perf/results/current.md")).stream()
                .filter(line -> line.startsWith("| the event loop's time for a transfer between"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the report has no row for Sagas"));
        return Double.parseDouble(row.split("\\|", -1)[ratioColumn]);
    }
}
