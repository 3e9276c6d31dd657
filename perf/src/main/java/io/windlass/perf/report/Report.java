package io.windlass.perf.report;

import io.windlass.perf.report.Rounds.Comparison;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the outputs of the parts. {@code Report RAW --print PART} prints the rows of a part, and
 * exits with 1 if one is not measured. {@code Report RAW --write DIRECTORY} writes page and chart;
 * a part without an output keeps what the page has of it.
 */
public final class Report {
    private static final String HEAD = """
            | what | Windlass | peer or limit | its value | ratio | spread | a better ratio is | commit |
            |---|---:|---|---:|---:|---:|---|---|
            """;
    private static final String INTRODUCTION = """
            # Current figures

            `scripts/bench report` writes this page. It measures Windlass and each peer or limit in
            turns, on one machine, which the load generator shares. A value is the median of the
            rounds. The ratio is the median of Windlass's value divided by the other one of the same
            round, and the spread its lowest and highest. A ratio is "unsteady" if its highest is
            more than 1.5 times its lowest.

            Compare only the two values of a row: each part has its own nodes, and the speed of a
            virtual machine changes within minutes. CPU steal is the share of processor time that
            its host has withheld; it makes the rows of that part less certain.

            Nodes on one machine share its processors, so more of them cannot show a higher rate. The
            busiest node's time for a transfer gives a computed ceiling for separate machines, which is
            never a measured rate. Its cluster has six nodes and one partition with three replicas; "to
            three nodes" sends the requests only to those with a replica.

            [Performance](../../server/manual/performance.md) explains what the
            figures depend on. [Runs](#runs) has the date, machine and peers of each part.
            """;
    private static final List<String> RUN =
            List.of("machine", "date", "commit", "rounds", "peers", "CPU steal", "failed");

    private static final double STEADY_SPREAD_MAX = 1.5;

    private final Path raw;
    private final EarlierPage earlier;

    Report(Path raw, String earlierPage) {
        this.earlier = new EarlierPage(earlierPage);
        this.raw = raw;
    }

    /** Prints a part or writes the page. */
    public static void main(String[] arguments) throws IOException {
        if (arguments[1].equals("--write")) {
            Path page = Path.of(arguments[2], "current.md");
            Report report = new Report(Path.of(arguments[0]), Files.exists(page) ? Files.readString(page) : "");
            Files.writeString(page, report.page());
            Files.writeString(Path.of(arguments[2], "current.svg"), report.chart());
            return;
        }
        Report report = new Report(Path.of(arguments[0]), "");
        List<Figure> figures = Figure.ALL.stream()
                .filter(figure -> figure.part().equals(arguments[2]))
                .toList();
        System.out.println(figures.stream().map(report::row).collect(Collectors.joining("", HEAD, "")));
        System.exit(figures.stream().map(report::compare).allMatch(Optional::isPresent) ? 0 : 1);
    }

    String page() {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        String table = "";
        for (Figure figure : Figure.ON_PAGE) {
            if (!figure.table().equals(table)) {
                table = figure.table();
                page.append("\n## ").append(table).append("\n\n").append(HEAD);
            }
            page.append(row(figure));
        }
        page.append("\n## Runs\n\n| part ")
                .append(line(RUN))
                .append("|---".repeat(RUN.size() + 1))
                .append("|\n");
        runs().map(Report::line).forEach(page::append);
        return page.toString();
    }

    String chart() {
        Chart chart = new Chart();
        Figure.ON_PAGE.stream()
                .filter(figure -> !figure.label().isEmpty())
                .forEach(figure -> compare(figure).ifPresent(found -> chart.add(figure, found)));
        return chart.svg(runs().map(cells -> cells.get(1).replace("&lt;", "<"))
                .distinct()
                .collect(Collectors.joining("; ")));
    }

    /** Formats a value with three significant digits, since runs differ in the second already. */
    static String shown(double value) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(3));
        int decimals = Math.max(0, 3 - rounded.precision() + rounded.scale());
        return String.format(Locale.ROOT, "%,." + decimals + "f", rounded);
    }

    /** The cells of each part that has been run: its name, then {@link #RUN}. */
    private Stream<List<String>> runs() {
        return Figure.ON_PAGE.stream().map(Figure::part).distinct().flatMap(part -> run(part).stream());
    }

    private Optional<List<String>> run(String part) {
        if (isKept(part)) {
            return earlier.run(part);
        }
        Stream<String> cells = RUN.stream().map(key -> cell(part, key));
        return Optional.of(Stream.concat(Stream.of("`" + part + "`"), cells).toList());
    }

    private boolean isKept(String part) {
        return Rounds.read(raw, part).lines().isEmpty();
    }

    private String cell(String part, String key) {
        return String.join("; ", Rounds.read(raw, part).texts(key))
                .replace("|", "\\|")
                .replace("<", "&lt;");
    }

    private Optional<Comparison> compare(Figure figure) {
        return isKept(figure.part())
                ? earlier.compare(figure)
                : Rounds.read(raw, figure.part()).compare(figure.key(), figure.peerKey());
    }

    private String row(Figure figure) {
        return line(earlier.row(figure).filter(cells -> isKept(figure.part())).orElseGet(() -> cells(figure)));
    }

    private List<String> cells(Figure figure) {
        Optional<Comparison> found = compare(figure);
        return List.of(
                figure.title(),
                found.map(one -> shown(one.own())).orElse("not measured"),
                figure.peer(),
                found.map(one -> shown(one.peer())).orElse(""),
                found.map(one -> shown(one.ratio())).orElse(""),
                found.map(Report::spread).orElse(""),
                figure.better(),
                cell(figure.part(), "commit"));
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String spread(Comparison found) {
        String mark = found.highest() > STEADY_SPREAD_MAX * found.lowest() ? ", unsteady" : "";
        return found.ratios().size() == 1
                ? "one round"
                : shown(found.lowest()) + " to " + shown(found.highest()) + mark;
    }
}
