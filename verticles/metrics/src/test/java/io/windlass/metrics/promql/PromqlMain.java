package io.windlass.metrics.promql;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@code scripts/promql}. Exit codes: 0 all queries without a feature flag passed, 1 some did not,
 * 2 wrong arguments.
 */
public final class PromqlMain {

    private PromqlMain() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1 || !Files.isDirectory(Path.of(arguments[0]))) {
            System.err.println("usage: scripts/promql FOLDER, which has test files named *.test");
            System.exit(2);
        }
        System.exit(run(Path.of(arguments[0]), System.out) ? 0 : 1);
    }

    private static boolean run(Path folder, PrintStream out) throws IOException {
        List<Path> files;
        try (Stream<Path> found = Files.list(folder)) {
            files = found.filter(file -> file.toString().endsWith(".test"))
                    .sorted()
                    .toList();
        }
        List<TestFile.Outcome> all = new ArrayList<>();
        for (Path file : files) {
            all.addAll(TestFile.run(file));
        }
        Map<String, Integer> flags = new TreeMap<>();
        List<TestFile.Outcome> failures = new ArrayList<>();
        for (TestFile.Outcome one : all) {
            if (one.flag().isPresent()) {
                flags.merge(one.flag().get(), 1, Integer::sum);
                out.printf("%s: flagged %s: %s%n", one.place(), one.flag().get(), one.query());
            } else if (one.fault().isPresent()) {
                failures.add(one);
            }
        }
        for (TestFile.Outcome one : failures) {
            out.printf("%s: %s%n    %s%n", one.place(), one.query(), one.fault().orElseThrow());
        }
        flags.forEach((flag, count) -> out.printf(Locale.ROOT, "behind %s: %d%n", flag, count));
        int flagged = flags.values().stream().mapToInt(Integer::intValue).sum();
        int queries = all.size() - flagged;
        int passed = queries - failures.size();
        out.printf(
                Locale.ROOT,
                "queries=%d passed=%d share=%.1f%% failed=%d flagged=%d%n",
                queries,
                passed,
                Math.floor(1000.0 * passed / Math.max(1, queries)) / 10,
                failures.size(),
                flagged);
        return queries > 0 && failures.isEmpty();
    }
}
