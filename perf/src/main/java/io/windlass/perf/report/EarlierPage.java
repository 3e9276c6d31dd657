package io.windlass.perf.report;

import io.windlass.perf.report.Rounds.Comparison;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The page of an earlier run, which supplies the parts that have no output.
 *
 * @param text its Markdown; empty if there is none
 */
record EarlierPage(String text) {
    /** The cells of a part in the table of runs. */
    Optional<List<String>> run(String part) {
        return rows("`" + part + "`").findFirst();
    }

    /** The cells of a figure, which its title, peer and direction identify. */
    Optional<List<String>> row(Figure figure) {
        return rows(figure.title())
                .filter(cells ->
                        cells.get(2).equals(figure.peer()) && cells.get(6).equals(figure.better()))
                .findFirst();
    }

    /** The values of a figure, as they were rounded. */
    Optional<Comparison> compare(Figure figure) {
        return row(figure)
                .filter(cells -> !cells.get(4).isEmpty())
                .map(cells -> new Comparison(
                        numbers(cells.get(1)).get(0),
                        numbers(cells.get(3)).get(0),
                        numbers(cells.get(4) + " " + cells.get(5))));
    }

    private Stream<List<String>> rows(String firstCell) {
        return text.lines()
                .filter(line -> line.startsWith("| " + firstCell + " | "))
                .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)));
    }

    private static List<Double> numbers(String cell) {
        return Pattern.compile("[\\d.]+")
                .matcher(cell.replace(",", ""))
                .results()
                .map(number -> Double.valueOf(number.group()))
                .sorted()
                .toList();
    }
}
