package io.windlass.perf.bench.load;

import io.windlass.server.Verbs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The figures of {@code scripts/replay}, run on the data of a node that has stopped.
 *
 * @param values the values that it printed for the first partition
 */
public record Rebuilt(Map<String, String> values) {
    private static final double MILLION = 1e6;

    public static Rebuilt of(Path data) {
        List<String> options = OwnProcess.options("jvm-replay.options");
        List<String> arguments = List.of("replay", "--data", data.toString());
        List<String> command = OwnProcess.command(options, Verbs.class.getName(), arguments);
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            byte[] output = process.getInputStream().readAllBytes();
            Map<String, String> values = new HashMap<>();
            for (String pair : new String(output, StandardCharsets.UTF_8).split("\\s+", -1)) {
                int equals = pair.indexOf('=');
                if (equals > 0) {
                    values.putIfAbsent(pair.substring(0, equals), pair.substring(equals + 1));
                }
            }
            if (!values.containsKey("events")) {
                throw new BenchException("scripts/replay has failed");
            }
            return new Rebuilt(values);
        } catch (IOException e) {
            throw new BenchException("cannot run scripts/replay", e);
        }
    }

    /** The seconds that the process takes to write all balances of a moment. */
    public static double secondsUntil(Path data, Instant then) {
        List<String> arguments = List.of("replay", "--data", data.toString(), "--to", then.toString());
        List<String> command =
                OwnProcess.command(OwnProcess.options("jvm-replay.options"), Verbs.class.getName(), arguments);
        long begin = System.nanoTime();
        try {
            Process process = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            if (process.onExit().join().exitValue() != 0) {
                throw new BenchException("scripts/replay has failed");
            }
        } catch (IOException e) {
            throw new BenchException("cannot run scripts/replay", e);
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    public void addTo(Figures figures) {
        figures.number("rebuilt_per_s", number("events_per_s"))
                .number("rebuilt_s", number("seconds"))
                .number("rebuilt_cpu_s_per_million", number("cpu_seconds") * MILLION / number("events"));
    }

    private double number(String key) {
        return Double.parseDouble(values.get(key));
    }
}
