package io.windlass.features.places;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares names without regard to case, accents and apostrophes. */
final class Names {
    private static final Pattern IGNORED = Pattern.compile("[\\u0300-\\u036f'`\\u2019]");

    /** Capital letters with a stroke, and ligatures, which Unicode does not decompose. */
    private static final Map<String, String> PLAIN =
            Map.of("Ł", "L", "Ø", "O", "Đ", "D", "Ð", "D", "Ħ", "H", "Æ", "AE", "Œ", "OE", "Þ", "TH");

    private static final Pattern UNDECOMPOSED = Pattern.compile("[ŁØĐÐĦÆŒÞ]");

    private Names() {}

    /** The form in which names and their parts are compared. */
    static String folded(String name) {
        String letters = Normalizer.normalize(name, Normalizer.Form.NFKD);
        String capitals = IGNORED.matcher(letters).replaceAll("").toUpperCase(Locale.ROOT);
        return UNDECOMPOSED.matcher(capitals).replaceAll(letter -> PLAIN.get(letter.group()));
    }

    /** The parts that a name must have, in any order, to match {@code text}. */
    static List<String> parts(String text) {
        return Stream.of(folded(text).split(" ", -1))
                .filter(part -> !part.isEmpty())
                .distinct()
                .toList();
    }
}
