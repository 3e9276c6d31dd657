package io.windlass.metrics.promql;

import com.google.re2j.Pattern;
import java.util.ArrayDeque;
import java.util.Deque;

/** Regular expressions in the syntax of Go. Errors are {@link QueryException}s. */
public final class Regex {
    private static final long RESULT_SAMPLES = 3_400;

    private static final int SIZE_MAX = 1 << 20;
    private static final int DEPTH_MAX = 200;

    /** A quotation, an escape, a character class, a counted repetition, or one character. */
    private static final java.util.regex.Pattern TOKEN =
            java.util.regex.Pattern.compile(
                    "(?s)\\\\Q.*?(?:\\\\E|\\z)|\\\\x\\{\\w+}|\\\\."
                            + "|\\[\\^?]?(?:\\[:\\^?\\w+:]|\\\\.|[^]])*+]?"
                            + "|\\{(?:\\d{1,4},)?(\\d{1,4}),?}|.");

    private Regex() {}

    /** Refuses an expression that would exhaust memory: RE2/J unrolls repetitions without limit. */
    static void checkSize(String expression) {
        Deque<Long> groupStarts = new ArrayDeque<>();
        long size = 0;
        long lastAtom = 0;
        java.util.regex.Matcher token = TOKEN.matcher(expression);
        while (token.find()) {
            if (token.group().equals("(")) {
                groupStarts.push(size++);
            } else if (token.group().equals(")") && !groupStarts.isEmpty()) {
                lastAtom = size - groupStarts.pop();
            } else if (token.group(1) != null) {
                size += lastAtom * Integer.parseInt(token.group(1));
            } else {
                lastAtom = token.group().length();
                size += lastAtom;
            }
            if (size > SIZE_MAX || groupStarts.size() > DEPTH_MAX) {
                throw QueryException.badData("error parsing regexp: expression too large");
            }
        }
    }

    /** Whether {@code expression} matches a part of {@code text}. */
    public static boolean find(String expression, String text) {
        return Matcher.pattern(expression).matcher(text).find();
    }

    /** Replaces each match; {@code replacement} may name groups, as {@code $1}. */
    public static String replaceAll(String expression, String replacement, String text) {
        Pattern pattern = Matcher.pattern(expression);
        com.google.re2j.Matcher found = pattern.matcher(text);
        SampleBudget budget = new SampleBudget(RESULT_SAMPLES);
        StringBuilder result = new StringBuilder();
        int copied = 0;
        while (found.find()) {
            // Go ignores an empty match right after another match.
            if (found.end() > copied || found.start() == 0) {
                result.append(text, copied, found.start());
                result.append(LabelFunctions.expand(replacement, found, pattern, budget));
                copied = found.end();
            }
        }
        return result.append(text, copied, text.length()).toString();
    }
}
