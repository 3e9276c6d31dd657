package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Project;
import io.windlass.server.it.sameness.AnswerComparison.Difference;
import io.windlass.server.it.sameness.DrawnProgram.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The list of the answers that may differ from those of the last release. It notes which entries were needed. */
final class CorrectedAnswers {
    static final String FILE = "server/src/test/resources/programs/corrected-answers.tsv";

    private final List<Correction> entries;
    private final Set<Correction> met = ConcurrentHashMap.newKeySet();

    /** A line of the list; all but the first and the last column are regular expressions. */
    record Correction(String system, String request, String member, String ofRelease, String ofBuild, String wrong) {
        static Correction parse(String line) {
            String[] cells = line.split("\t", -1);
            assertTrue(cells.length == 6 && !List.of(cells).contains(""), "six columns are needed: " + line);
            assertTrue(DrawnProgram.SYSTEMS.contains(cells[0]), "an unknown system: " + line);
            assertFalse("?".matches(cells[1]) || "?".matches(cells[2]), "name the request and the member: " + line);
            return new Correction(cells[0], cells[1], cells[2], cells[3], cells[4], cells[5]);
        }

        boolean covers(Line line, Difference difference) {
            return line.toString().matches(request)
                    && difference.member().matches(member)
                    && difference.ofRelease().matches(ofRelease)
                    && difference.ofBuild().matches(ofBuild);
        }
    }

    CorrectedAnswers(String text) {
        entries = text.lines()
                .filter(line -> !line.startsWith("#"))
                .map(Correction::parse)
                .toList();
    }

    static CorrectedAnswers read() throws IOException {
        return new CorrectedAnswers(Files.readString(Project.root().resolve(FILE)));
    }

    List<Difference> unlisted(Line line, List<Difference> differences) {
        return differences.stream()
                .filter(difference -> entries.stream().noneMatch(entry -> entry.covers(line, difference)))
                .toList();
    }

    /** Notes the entries that the differences of a final answer need. */
    void meet(Line line, List<Difference> differences) {
        entries.stream()
                .filter(entry -> differences.stream().anyMatch(difference -> entry.covers(line, difference)))
                .forEach(met::add);
    }

    /** The entries of these systems that no answer has needed. */
    List<Correction> stale(List<String> systems) {
        return entries.stream()
                .filter(entry -> systems.contains(entry.system()) && !met.contains(entry))
                .toList();
    }
}
