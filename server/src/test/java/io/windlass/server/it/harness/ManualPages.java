package io.windlass.server.it.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The README and the pages of the manual, as files of the project. */
public final class ManualPages {
    private static final Path README = Project.root().resolve("README.md");
    private static final Path MANUAL = Project.root().resolve("server/src/main/resources/manual");

    private ManualPages() {}

    /** All of them. */
    public static List<Path> all() throws IOException {
        try (Stream<Path> files = Files.list(MANUAL)) {
            Stream<Path> pages = files.filter(file -> file.toString().endsWith(".md")).sorted();
            return Stream.concat(Stream.of(README), pages).toList();
        }
    }

    /** The text of a page of the manual. */
    public static String read(String name) throws IOException {
        return Files.readString(MANUAL.resolve(name + ".md"));
    }
}
