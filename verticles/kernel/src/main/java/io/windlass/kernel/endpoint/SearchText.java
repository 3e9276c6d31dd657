package io.windlass.kernel.endpoint;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The text of a search. It matches a text that has each of its terms at the start of a word, in any order. */
public final class SearchText {
    private static final Pattern SEPARATORS = Pattern.compile(",?\\s+");
    private static final Pattern ACCENTS = Pattern.compile("\\p{InCombiningDiacriticalMarks}");
    private static final char LAST_ASCII = 0x7f;

    /** Capital letters with a stroke, ligatures and the curly apostrophe, which Unicode does not decompose. */
    private static final Map<String, String> PLAIN =
            Map.of("Ł", "L", "Ø", "O", "Đ", "D", "Ð", "D", "Ħ", "H", "Æ", "AE", "Œ", "OE", "Þ", "TH", "’", "'");

    private static final Pattern UNDECOMPOSED = Pattern.compile("[ŁØĐÐĦÆŒÞ’]");

    private final List<String> terms;

    public SearchText(String text) {
        this.terms = SEPARATORS.splitAsStream(fold(text)).distinct().toList();
    }

    public boolean matches(String text) {
        String whole = fold(text);
        for (String term : terms) {
            if (!beginsWord(term, whole)) {
                return false;
            }
        }
        return true;
    }

    private static boolean beginsWord(String term, String whole) {
        for (int at = whole.indexOf(term); at >= 0; at = whole.indexOf(term, at + 1)) {
            if (at == 0 || isBoundary(whole.codePointBefore(at), whole.codePointAt(at))) {
                return true;
            }
        }
        return false;
    }

    /** A word is a run of letters, a run of digits, or an ideograph. */
    private static boolean isBoundary(int before, int after) {
        boolean isInWord = Character.isLetter(before) && Character.isLetter(after) && !Character.isIdeographic(after);
        return !isInWord && !(Character.isDigit(before) && Character.isDigit(after));
    }

    /** Removes case and accents. Upper case has one form for both small sigmas, and for the sharp s and ss. */
    public static String fold(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LAST_ASCII) {
                String apart = Normalizer.normalize(text, Normalizer.Form.NFKD);
                String capitals = ACCENTS.matcher(apart).replaceAll("").toUpperCase(Locale.ROOT);
                return UNDECOMPOSED.matcher(capitals).replaceAll(letter -> PLAIN.get(letter.group()));
            }
        }
        return text.toUpperCase(Locale.ROOT);
    }
}
