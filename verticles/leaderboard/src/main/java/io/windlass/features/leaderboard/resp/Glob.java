package io.windlass.features.leaderboard.resp;

import java.nio.charset.StandardCharsets;

/**
 * A pattern of {@code MATCH} and {@code KEYS}: {@code *}, {@code ?}, {@code [a-c]}, {@code [^a]}
 * and {@code \}. It compares bytes, in time proportional to the product of both lengths.
 *
 * @param pattern one character per byte
 */
record Glob(String pattern) {
    static final Glob ALL = new Glob("*");

    private static final int BYTES_MAX = 256;
    private static final int NO_MATCH = -1;

    static Glob read(RedisArguments words) {
        return new Glob(words.bytes("pattern", BYTES_MAX));
    }

    /** Matches the UTF-8 of a key or member. */
    boolean matchesName(String name) {
        return matches(new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    }

    /** Matches a text with one character per byte. */
    boolean matches(String bytes) {
        int at = 0;
        int afterStar = NO_MATCH;
        int starEnd = 0;
        for (int next = 0; next < bytes.length(); ) {
            if (at < pattern.length() && pattern.charAt(at) == '*') {
                afterStar = ++at;
                starEnd = next;
                continue;
            }
            at = at < pattern.length() ? take(at, bytes.charAt(next)) : NO_MATCH;
            if (at != NO_MATCH) {
                next++;
            } else if (afterStar != NO_MATCH) {
                at = afterStar;
                next = ++starEnd;
            } else {
                return false;
            }
        }
        return pattern.substring(at).chars().allMatch(one -> one == '*');
    }

    /** Returns the end of the element at {@code at} if it matches {@code one}. */
    private int take(int at, char one) {
        char first = pattern.charAt(at);
        if (first == '[') {
            return takeClass(at + 1, one);
        }
        int last = first == '\\' && at + 1 < pattern.length() ? at + 1 : at;
        return first == '?' || pattern.charAt(last) == one ? last + 1 : NO_MATCH;
    }

    private int takeClass(int start, char one) {
        boolean isNegated = pattern.startsWith("^", start);
        boolean isIn = false;
        int at = isNegated ? start + 1 : start;
        for (; at < pattern.length() && pattern.charAt(at) != ']'; at++) {
            char from = pattern.charAt(at);
            if (from == '\\' && at + 1 < pattern.length()) {
                isIn |= pattern.charAt(++at) == one;
            } else if (at + 2 < pattern.length() && pattern.charAt(at + 1) == '-') {
                at += 2;
                char to = pattern.charAt(at);
                isIn |= Math.min(from, to) <= one && one <= Math.max(from, to);
            } else {
                isIn |= from == one;
            }
        }
        return isIn != isNegated ? Math.min(at + 1, pattern.length()) : NO_MATCH;
    }
}
