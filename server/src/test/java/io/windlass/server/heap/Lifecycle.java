package io.windlass.server.heap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * How one kind of thing is made and ended: a paragraph of its feature's file in {@code lifecycles}. Its first line is
 * its name, and each other line begins with one of these words:
 *
 * <pre>
 *   partitions N                of its feature; 1 without this line
 *   with FEATURE                also runs this feature
 *   warm-up N REASON            rounds that fill a bounded structure before the first measurement
 *   given STEP                  runs once; see {@link ScriptedSystems#run} for the steps
 *   make STEP                   runs in each round
 *   end STEP                    ends what the round has made
 *   lasts REASON                it is promised for ever, so only its count is checked
 *   leaves N REASON             a round may leave rows of N bytes in other features
 *   unreached TABLE...: REASON  no round writes these tables
 * </pre>
 */
record Lifecycle(String feature, List<String> lines) {
    static List<Lifecycle> of(String feature) {
        try {
            String text = Files.readString(Path.of("src/test/resources/lifecycles", feature + ".txt"));
            return Stream.of(text.split("\n\n", -1))
                    .map(paragraph -> new Lifecycle(feature, paragraph.lines().toList()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("write how the things of " + feature + " are made and ended", e);
        }
    }

    String name() {
        return feature + ": " + lines.get(0);
    }

    /** The rest of each line that begins with {@code word}. */
    List<String> after(String word) {
        return lines.stream()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length()).strip())
                .toList();
    }

    int partitions() {
        return number("partitions").orElse(1);
    }

    OptionalInt number(String word) {
        return after(word).stream()
                .mapToInt(line -> Integer.parseInt(line.split(" ", 2)[0]))
                .findFirst();
    }

    Stream<String> unreached() {
        return after("unreached").stream()
                .flatMap(line -> Stream.of(line.substring(0, line.indexOf(':')).split(" ", -1)));
    }
}
