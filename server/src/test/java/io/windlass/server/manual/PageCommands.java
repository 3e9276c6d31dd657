package io.windlass.server.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects commands from the project's pages that take too long to run in a test. */
public final class PageCommands {
    private static final List<String> PLACES = List.of("README.md", "perf", "server/manual");

    private PageCommands() {}

    /** The arguments of each command of a script, from all pages. */
    public static List<List<String>> of(String script) throws IOException {
        Pattern command = Pattern.compile("`[^`\n]*" + script + " ([^`\n]+)`");
        List<List<String>> found = new ArrayList<>();
        for (Path page : pages()) {
            command.matcher(Files.readString(page))
                    .results()
                    .map(MatchResult::group)
                    .map(text -> text.substring(text.indexOf(script) + script.length() + 1))
                    .map(text -> List.of(text.replace("`", "").split(" ", -1)))
                    .forEach(found::add);
        }
        return found;
    }

    private static List<Path> pages() throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(root.resolve(".mvn"))) {
            root = root.getParent();
        }
        List<Path> pages = new ArrayList<>();
        for (String place : PLACES) {
            try (Stream<Path> files = Files.walk(root.resolve(place), 2)) {
                files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
            }
        }
        return pages;
    }
}
