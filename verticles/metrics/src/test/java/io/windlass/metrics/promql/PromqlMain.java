package io.windlass.metrics.promql;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** {@code scripts/promql}. Exit codes: 0 all queries passed, 1 some did not, 2 wrong arguments. */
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
            files = found.filter(file -> file.toString().endsWith(".test")).sorted().toList();
        }
        List<TestFile.Failure> failures = new ArrayList<>();
        int evaluations = 0;
        for (Path file : files) {
            TestFile test = TestFile.run(file);
            failures.addAll(test.failures());
            evaluations += test.evaluations();
        }
        for (TestFile.Failure failure : failures) {
            out.printf("%s: %s%n", failure.place(), failure.query());
            out.printf("    %s%n", failure.reason());
        }
        out.printf(
                Locale.ROOT,
                "queries=%d passed=%d share=%.1f%% failed=%d%n",
                evaluations,
                evaluations - failures.size(),
                100.0 * (evaluations - failures.size()) / Math.max(1, evaluations),
                failures.size());
        return failures.isEmpty();
    }
}
