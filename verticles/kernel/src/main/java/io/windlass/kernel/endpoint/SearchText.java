package io.windlass.kernel.endpoint;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** The text of a search. It matches a text that begins with it, or has it at the start of a word, in any case. */
public final class SearchText {
    private static final Pattern ACCENTS = Pattern.compile("\\p{InCombiningDiacriticalMarks}");
    private static final char LAST_ASCII = 0x7f;

    private final String folded;

    public SearchText(String text) {
        this.folded = fold(text.strip());
    }

    public boolean matches(String text) {
        String whole = fold(text);
        for (int at = whole.indexOf(folded); at >= 0; at = whole.indexOf(folded, at + 1)) {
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

    /** Upper case has one form for both small sigmas, and for the sharp s and ss. */
    private static String fold(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LAST_ASCII) {
                String apart = Normalizer.normalize(text, Normalizer.Form.NFD);
                return ACCENTS.matcher(apart).replaceAll("").toUpperCase(Locale.ROOT);
            }
        }
        return text.toUpperCase(Locale.ROOT);
    }
}
