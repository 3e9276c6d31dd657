package io.windlass.metrics.promql.syntax;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Regular expressions in the syntax of Go. Errors are {@link QueryException}s. */
public final class Regex {
    private static final long RESULT_SAMPLES = 3_400;

    private static final int SIZE_MAX = 1 << 20;
    private static final int DEPTH_MAX = 200;

    /** An instruction of RE2/J, with its places in the queues of a match. */
    private static final int STATE_BYTES = 128;

    /** The bounds of a group in the two threads of a state. */
    private static final int GROUP_BYTES = 16;

    /** A quotation, an escape, a character class, a counted repetition, or one character. */
    private static final java.util.regex.Pattern TOKEN =
            java.util.regex.Pattern.compile("(?s)\\\\Q.*?(?:\\\\E|\\z)|\\\\x\\{\\w+}|\\\\."
                    + "|\\[\\^?]?(?:\\[:\\^?\\w+:]|\\\\.|[^]])*+]?"
                    + "|\\{(?:\\d{1,4},)?(\\d{1,4}),?}|.");

    private Regex() {}

    /**
     * The memory that an expression will take: RE2/J unrolls repetitions without limit.
     *
     * @param isCapturing whether the texts of its groups are read
     * @throws QueryException if it is too large for any use
     */
    private static long bytesOf(String expression, boolean isCapturing) {
        long groups = 0;
        Deque<Long> groupStarts = new ArrayDeque<>();
        long size = 0;
        long lastAtom = 0;
        java.util.regex.Matcher token = TOKEN.matcher(expression);
        while (token.find()) {
            if (token.group().equals("(")) {
                groupStarts.push(size++);
                groups += isCapturing ? 1 : 0;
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
        return size * (STATE_BYTES + GROUP_BYTES * groups);
    }

    /** An expression that matches whole texts. Thread-safe. */
    public static final class Anchored {
        private final Pattern pattern;

        /** {@code memory} counts its bytes. */
        public Anchored(String expression, LongConsumer memory) {
            this.pattern = pattern(expression, true, memory);
        }

        public boolean matches(String text) {
            return pattern.matches(text);
        }

        /** {@code template} with the groups of the match, as {@code $1}; empty without one. */
        public Optional<String> expand(String text, String template) {
            com.google.re2j.Matcher found = pattern.matcher(text);
            SampleBudget budget = new SampleBudget(RESULT_SAMPLES);
            return found.matches() ? Optional.of(Regex.expand(template, found, pattern, budget)) : Optional.empty();
        }
    }

    /** Whether {@code expression} matches a part of {@code text}. */
    public static boolean find(String expression, String text) {
        return pattern(expression, false, Matchers.limit()).matcher(text).find();
    }

    /** Replaces each match; {@code replacement} may name groups, as {@code $1}. */
    public static String replaceAll(String expression, String replacement, String text) {
        Pattern pattern = pattern(expression, true, Matchers.limit());
        com.google.re2j.Matcher found = pattern.matcher(text);
        SampleBudget budget = new SampleBudget(RESULT_SAMPLES);
        StringBuilder result = new StringBuilder();
        int copied = 0;
        while (found.find()) {
            // Go ignores an empty match right after another match.
            if (found.end() > copied || found.start() == 0) {
                result.append(text, copied, found.start());
                result.append(expand(replacement, found, pattern, budget));
                copied = found.end();
            }
        }
        return result.append(text, copied, text.length()).toString();
    }

    /** Puts groups in place of {@code $1}, {@code $name} and <code>${name}</code>, as Go does. */
    public static String expand(String template, com.google.re2j.Matcher found, Pattern pattern, SampleBudget budget) {
        budget.takeText(template.length());
        StringBuilder text = new StringBuilder();
        int at = 0;
        while (at < template.length()) {
            char next = template.charAt(at++);
            if (next != '$' || at == template.length()) {
                text.append(next);
                continue;
            }
            boolean braces = template.charAt(at) == '{';
            int start = braces ? at + 1 : at;
            int end = start;
            while (end < template.length() && isWord(template.charAt(end))) {
                end++;
            }
            boolean closed = !braces || (end < template.length() && template.charAt(end) == '}');
            if (end > start && closed) {
                String group = group(template.substring(start, end), found, pattern);
                budget.takeText(group.length());
                text.append(group);
                at = braces ? end + 1 : end;
            } else {
                text.append('$');
                at += template.charAt(at) == '$' ? 1 : 0;
            }
        }
        return text.toString();
    }

    private static boolean isWord(char letter) {
        return letter == '_' || (letter < 128 && Character.isLetterOrDigit(letter));
    }

    private static String group(String name, com.google.re2j.Matcher found, Pattern pattern) {
        Integer number = pattern.namedGroups().get(name);
        if (number == null && name.length() < 4 && name.chars().allMatch(Character::isDigit)) {
            number = Integer.valueOf(name);
        }
        boolean there = number != null && number <= found.groupCount();
        String group = there ? found.group(number) : null;
        return group == null ? "" : group;
    }

    public static Pattern pattern(String expression, boolean isCapturing, LongConsumer memory) {
        memory.accept(bytesOf(expression, isCapturing));
        try {
            return Pattern.compile(expression, Pattern.DOTALL);
        } catch (PatternSyntaxException malformed) {
            throw QueryException.badData("error parsing regexp: " + malformed.getMessage());
        }
    }
}
