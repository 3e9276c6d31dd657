package io.windlass.server.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code scripts/chaos}. Exit codes: 0 nothing was found, 1 something was, 2 wrong arguments. */
public final class ChaosMain {
    private static final String USAGE = """
            usage: scripts/chaos [--nodes 1] [--cycles N] [--seed S]
            Kills a node under load N times (20); looks each time whether every answer stands.""";
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final Map<String, Long> options;
    private final boolean terminal = Boolean.getBoolean("terminal");

    private ChaosMain(Map<String, Long> options) {
        this.options = options;
    }

    /** Runs the cycles and prints {@code cycles=N lost=0 doubled=0 ...} last. */
    public static void main(String[] arguments) throws IOException {
        Map<String, Long> options = Invocation.read(arguments, Map.of("--nodes", 1L, "--cycles", 20L), USAGE);
        System.exit(new ChaosMain(options).run() ? 0 : 1);
    }

    private boolean run() throws IOException {
        System.out.printf(
                "date=%s commit=%s processors=%d jdk=%s%n",
                LocalDate.now(ZoneOffset.UTC),
                System.getProperty("commit", "unknown"),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version());
        long start = System.nanoTime();
        long seed = options.get("--seed");
        int cycles = Math.toIntExact(options.get("--cycles"));
        Path data = Files.createTempDirectory("windlass-chaos-");
        Chaos chaos = new Chaos(data, seed);
        boolean ran = false;
        try {
            chaos.run(cycles, done -> progress(done, cycles));
            ran = true;
        } catch (Exception | AssertionError e) {
            say(e.getMessage());
        }
        chaos.findings().forEach(finding -> say(finding.toString()));
        long seconds = (System.nanoTime() - start) / NANOS_PER_SECOND;
        String summary = Summary.of(chaos);
        boolean passed = ran && chaos.findings().isEmpty();
        if (passed) {
            remove(data);
        } else {
            say("the data directory is kept: " + data);
        }
        clearLine();
        System.out.println(summary + " nodes=1 seed=" + seed + " seconds=" + seconds);
        return passed;
    }

    private void progress(Chaos chaos, int cycles) {
        if (terminal) {
            List<Long> restarts = chaos.restartMillis();
            clearLine();
            System.err.printf(
                    "cycle %d of %d: %d answers stand, restarted in %d ms",
                    restarts.size(), cycles, chaos.answers(), restarts.get(restarts.size() - 1));
        }
    }

    private void say(String line) {
        clearLine();
        System.err.println(line);
    }

    private void clearLine() {
        if (terminal) {
            System.err.print("\r\033[K");
        }
    }

    private static void remove(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
