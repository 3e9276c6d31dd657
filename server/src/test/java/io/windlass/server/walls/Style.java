package io.windlass.server.walls;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** One rule about source files: its name, what to do instead, and how its breaches are found. */
record Style(String name, String instead, Function<List<Source>, Stream<String>> finder) {

    /** A rule that checks the text of each file separately. */
    static Style ofText(String name, String instead, Function<Source, Stream<String>> finder) {
        return new Style(name, instead, sources -> sources.stream().flatMap(finder));
    }

    /** Every rule. */
    static List<Style> rules() {
        return Stream.of(TextStyle.rules(), TreeStyle.rules(), PackageStyle.rules())
                .flatMap(List::stream)
                .toList();
    }

    /** Every place that breaks this rule, with the advice for fixing it; empty if there is none. */
    List<String> breaches(List<Source> sources) {
        return finder.apply(sources)
                .map(place -> place + "  instead: " + instead)
                .toList();
    }
}
