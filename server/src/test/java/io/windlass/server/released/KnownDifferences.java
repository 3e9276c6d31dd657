package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The list of the results that the programs of a release no longer get, in {@code programs/format-N.tsv}. */
record KnownDifferences(List<Entry> entries) {
    /** The release whose programs run: the last, or the one of {@code -Dwindlass.release=FORMAT_3}. */
    static final Release RELEASE =
            Release.valueOf(System.getProperty("windlass.release", "FORMAT_" + Release.values().length));

    static final Path DIRECTORY = Project.root().resolve("server/src/test/resources/programs");

    /** Why a result differs. */
    enum Kind {
        /** The release gave a wrong or unsafe result. */
        CORRECTED,
        /** The program compares what the manual's {@code stability.md} lets change or grow. */
        UNSTABLE,
        /** The release was right, and this build breaks the program. */
        OPEN
    }

    /**
     * A line of the list.
     *
     * @param program a page or a test class
     * @param step the number of a command, or a test method
     * @param seen a part of today's result, so that the entry covers no other failure
     */
    record Entry(String program, String step, Set<NodeData> data, String seen, Kind kind, String reason) {
        static Entry parse(String line) {
            String[] cells = line.split("\t", -1);
            assertTrue(cells.length == 6 && !List.of(cells).contains(""), "six columns are needed: " + line);
            Set<NodeData> data =
                    cells[2].equals("BOTH") ? Set.of(NodeData.values()) : Set.of(NodeData.valueOf(cells[2]));
            return new Entry(cells[0], cells[1], data, cells[3], Kind.valueOf(cells[4]), cells[5]);
        }
    }

    static KnownDifferences read() throws IOException {
        return parse(Files.readString(DIRECTORY.resolve("format-" + RELEASE.format() + ".tsv")));
    }

    static KnownDifferences parse(String text) {
        return new KnownDifferences(text.lines()
                .filter(line -> !line.startsWith("#"))
                .map(Entry::parse)
                .toList());
    }

    /** Fails unless the results that a run has {@code found} to differ, by step, are exactly the listed ones. */
    void check(String program, NodeData data, Map<String, String> found) {
        Map<String, String> unlisted = new TreeMap<>(found);
        List<String> faults = new ArrayList<>();
        for (Entry entry : entries) {
            if (!entry.program.equals(program) || !entry.data.contains(data)) {
                continue;
            }
            if (unlisted.getOrDefault(entry.step, "").contains(entry.seen)) {
                unlisted.remove(entry.step);
            } else {
                faults.add("stale: " + entry);
            }
        }
        unlisted.forEach(
                (step, result) -> faults.add("not listed: " + program + " " + step + " " + data + ": " + result));
        assertTrue(faults.isEmpty(), () -> String.join("\n", faults));
    }
}
