package io.windlass.perf.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads HotSpot's log of safepoints ({@code -Xlog:safepoint}), a line for each:
 *
 * <pre>
 *   [1763835000123ms] Safepoint "G1CollectForAllocation", Time since last: 4 ns,
 *                     Reaching safepoint: 3 ns, ... At safepoint: 9 ns, ... Total: 12 ns
 * </pre>
 */
public final class SafepointLog {
    private static final String NAME = "safepoints.log";
    private static final Pattern LINE = Pattern.compile("\\[(\\d+)ms\\] Safepoint \"([^\"]+)\".* Total: +(\\d+) ns.*");

    private SafepointLog() {}

    /**
     * A pause of all Java threads.
     *
     * @param endMillis its end, from {@code currentTimeMillis}
     * @param nanos the time to stop all threads plus the time they were stopped
     * @param why the JVM operation
     */
    record Stop(long endMillis, long nanos, String why) {}

    /** The options that make a JVM write this log into {@code directory}, asynchronously. */
    static List<String> options(Path directory) {
        return List.of(
                "-Xlog:async", "-Xlog:safepoint=info:file=" + directory.resolve(NAME) + ":timemillis:filecount=0");
    }

    /** The safepoints so far; none if there is no log. */
    public static List<Stop> read(Path directory) {
        try (Stream<String> lines = Files.lines(directory.resolve(NAME))) {
            return lines.flatMap(line -> stop(line).stream()).toList();
        } catch (IOException e) {
            throw new BenchException("the node has written nothing of its safepoints", e);
        }
    }

    private static Optional<Stop> stop(String line) {
        Matcher parts = LINE.matcher(line);
        return parts.matches()
                ? Optional.of(new Stop(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(3)), parts.group(2)))
                : Optional.empty();
    }
}
