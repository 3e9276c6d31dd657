package io.windlass.server.released;

import io.windlass.server.it.harness.Session;
import io.windlass.server.it.harness.Workplace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The transcripts of a release: its README, its manual, and further programs in {@code programs/format-N}. */
final class ReleasedManual {
    /** The page that packages its own sources, and calls no node. */
    private static final String INSTALL = "install.md";

    private final Path checkout;
    private final Map<String, String> pages = new TreeMap<>();

    ReleasedManual(Path checkout, int format) throws IOException {
        this.checkout = checkout;
        Path manual = checkout.resolve(format <= 4 ? "server/src/main/resources/manual" : "server/manual");
        Path further = KnownDifferences.DIRECTORY.resolve("format-" + format);
        List<Path> files = new ArrayList<>(pagesIn(manual));
        files.add(checkout.resolve("README.md"));
        if (Files.exists(further)) {
            files.addAll(pagesIn(further));
        }
        for (Path file : files) {
            pages.put(file.getFileName().toString(), Files.readString(file));
        }
        pages.values().removeIf(text -> Session.of(text).isEmpty());
        pages.remove(INSTALL);
    }

    private static List<Path> pagesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".md")).toList();
        }
    }

    List<String> names() {
        return List.copyOf(pages.keySet());
    }

    /**
     * Runs a page, and returns the outputs that differ, by the number of their command. For upgraded data, the release
     * itself runs the first half of the commands.
     */
    Map<String, String> run(String name, NodeData data, Path directory) throws Exception {
        List<Session.Step> steps = Session.of(pages.get(name));
        Map<String, String> differences = new TreeMap<>();
        try (Workplace workplace = new Workplace(directory)) {
            workplace.useCalendarOf(pages.get(name));
            workplace.savePrograms(pages.get(name));
            if (data == NodeData.UPGRADED) {
                workplace.useRelease(checkout);
            }
            for (int i = 0; i < steps.size(); i++) {
                if (data == NodeData.UPGRADED && i == middle(steps)) {
                    workplace.upgrade();
                }
                Session.Step step = steps.get(i);
                String number = Integer.toString(i + 1);
                try {
                    String printed = workplace.run(step.command());
                    if (!step.isPrinted(printed)) {
                        differences.put(number, step + " printed\n" + printed);
                    }
                } catch (AssertionError failed) {
                    differences.put(number, failed.getMessage());
                }
            }
        }
        return differences;
    }

    /** The first command after the upgrade. It follows no poll, whose session could expire during a slow restart. */
    private static int middle(List<Session.Step> steps) {
        int middle = steps.size() / 2;
        while (middle > 0 && steps.get(middle - 1).command().contains("/poll ")) {
            middle--;
        }
        return middle;
    }
}
