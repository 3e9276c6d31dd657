package io.windlass.features.places;

import io.windlass.kernel.endpoint.SearchText;
import java.util.List;
import java.util.stream.Stream;

/** Compares names without regard to case, accents and apostrophes. */
final class Names {
    private Names() {}

    /** The form in which names and their parts are compared. */
    static String folded(String name) {
        return SearchText.fold(name).replace("'", "").replace("`", "");
    }

    /** The parts that a name must have, in any order, to match {@code text}. */
    static List<String> parts(String text) {
        return Stream.of(folded(text).split(" ", -1))
                .filter(part -> !part.isEmpty())
                .distinct()
                .toList();
    }
}
