package io.windlass.perf.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The output of a part: {@code key=value} lines, those of a round after a line {@code round=N}.
 *
 * @param lines the lines as they were printed
 */
record Rounds(List<String> lines) {
    /** Reads {@code PART.txt} of a directory; a part without that file has no lines. */
    static Rounds read(Path directory, String part) {
        Path file = directory.resolve(part + ".txt");
        try {
            return new Rounds(Files.exists(file) ? Files.readAllLines(file) : List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All values of a key, in the order of the output. */
    List<String> texts(String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .toList();
    }

    /** Compares two keys in the rounds that have both. No round of a failed part counts. */
    Optional<Comparison> compare(String key, String peerKey) {
        Map<String, Double> own = numbers(key);
        Map<String, Double> peer = numbers(peerKey);
        List<String> rounds = own.keySet().stream()
                .filter(round -> peer.getOrDefault(round, 0.0) > 0)
                .toList();
        if (rounds.isEmpty() || !texts("failed").isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Comparison(
                median(rounds.stream().map(own::get).toList()),
                median(rounds.stream().map(peer::get).toList()),
                rounds.stream()
                        .map(one -> own.get(one) / peer.get(one))
                        .sorted()
                        .toList()));
    }

    /** The values of a key by round, without those that are no numbers. */
    private Map<String, Double> numbers(String key) {
        Map<String, Double> numbers = new HashMap<>();
        String round = "";
        for (String line : lines) {
            if (line.startsWith("round=")) {
                round = line;
            } else if (!round.isEmpty() && line.matches(key + "=\\d+(\\.\\d+)?")) {
                numbers.put(round, Double.valueOf(line.substring(key.length() + 1)));
            }
        }
        return numbers;
    }

    /** The median; for an even number of values, the mean of the middle two. */
    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    /**
     * A figure beside that of a peer.
     *
     * @param own the median of the node's values
     * @param peer the median of the peer's values
     * @param ratios the node's value divided by the peer's in each round, ascending
     */
    record Comparison(double own, double peer, List<Double> ratios) {
        double ratio() {
            return median(ratios);
        }

        double lowest() {
            return ratios.get(0);
        }

        double highest() {
            return ratios.get(ratios.size() - 1);
        }
    }
}
