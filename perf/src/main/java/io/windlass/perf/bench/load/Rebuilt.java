package io.windlass.perf.bench.load;

import io.windlass.server.Verbs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The figures of {@code scripts/replay}, run on the data of a node that has stopped.
 *
 * @param values the values that it printed for the first partition
 */
public record Rebuilt(Map<String, String> values) {
    private static final double MILLION = 1e6;

    public static Rebuilt of(Path data, String... more) {
        List<String> options = OwnProcess.options("jvm-replay.options");
        List<String> arguments = Stream.concat(Stream.of("replay", "--data", data.toString()), Stream.of(more))
                .toList();
        List<String> command = OwnProcess.command(options, Verbs.class.getName(), arguments);
        try {
            Process process = new ProcessBuilder(command).start();
            // With --to, the balances are the output, and the figures go to the error stream.
            byte[] output = process.getInputStream().readAllBytes();
            byte[] errors = process.getErrorStream().readAllBytes();
            Map<String, String> values = new HashMap<>();
            for (String pair :
                    new String(more.length == 0 ? output : errors, StandardCharsets.UTF_8).split("\\s+", -1)) {
                int equals = pair.indexOf('=');
                if (equals > 0) {
                    values.putIfAbsent(pair.substring(0, equals), pair.substring(equals + 1));
                }
            }
            if (!values.containsKey("events")) {
                throw new BenchException("scripts/replay has failed: " + new String(errors, StandardCharsets.UTF_8));
            }
            return new Rebuilt(values);
        } catch (IOException e) {
            throw new BenchException("cannot run scripts/replay", e);
        }
    }

    public void addTo(Figures figures) {
        figures.number("rebuilt_per_s", number("events_per_s"))
                .number("rebuilt_s", number("seconds"))
                .number("rebuilt_cpu_s_per_million", number("cpu_seconds") * MILLION / number("events"));
    }

    public double number(String key) {
        return Double.parseDouble(values.get(key));
    }
}
