package io.windlass.metrics.remote;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/**
 * The file that has, for each other node, the time before which this one has all that arrived
 * there. It lets a catch-up survive a restart.
 */
final class FetchedTimes {
    /** The key of a checksum, which earlier versions take for a node. */
    private static final String SUM = "~sum";

    private FetchedTimes() {}

    /** The times in milliseconds since 1970; none if the file is missing or damaged. */
    static Map<String, Long> read(Path file) {
        Properties lines = new Properties();
        Map<String, Long> times = new HashMap<>();
        try (Reader text = Files.newBufferedReader(file)) {
            lines.load(text);
            for (String node : lines.stringPropertyNames()) {
                times.put(node, Long.parseLong(lines.getProperty(node)));
            }
            Long sum = times.remove(SUM);
            return sum == null || sum == times.hashCode() ? times : Map.of();
        } catch (IOException | IllegalArgumentException unknown) {
            return Map.of();
        }
    }

    static void write(Path file, Map<String, Long> times) throws IOException {
        Properties lines = new Properties();
        times.forEach((node, millis) -> lines.setProperty(node, millis.toString()));
        lines.setProperty(SUM, Integer.toString(times.hashCode()));
        Path draft = Files.createDirectories(file.getParent()).resolve(file.getFileName() + ".new");
        try (Writer text = Files.newBufferedWriter(draft)) {
            lines.store(text, null);
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
