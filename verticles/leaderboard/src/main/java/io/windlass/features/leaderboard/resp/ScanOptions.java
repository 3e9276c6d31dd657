package io.windlass.features.leaderboard.resp;

import io.windlass.kernel.answer.Answer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The arguments of {@code SCAN}, {@code HSCAN} and {@code ZSCAN}.
 *
 * @param count the number of elements to examine
 * @param type the wanted type of keys in lower case, if any
 */
record ScanOptions(long cursor, Glob match, int count, Optional<String> type) {
    static final String USAGE = "cursor [MATCH pattern] [COUNT count]";
    static final int COUNT_MAX = 1_000;

    /** More than the 10 of Redis, which also returns small collections whole. */
    static final int COUNT_USUAL = 128;

    private static final int TYPE_BYTES_MAX = 64;

    static ScanOptions read(RedisArguments words, boolean hasType) {
        long cursor = words.cursor();
        Glob match = Glob.ALL;
        long count = COUNT_USUAL;
        Optional<String> type = Optional.empty();
        while (words.left() >= 2) {
            if (words.take("MATCH")) {
                match = Glob.read(words);
            } else if (words.take("COUNT")) {
                count = words.number("count");
            } else if (hasType && words.take("TYPE")) {
                type = Optional.of(words.bytes("type", TYPE_BYTES_MAX).toLowerCase(Locale.ROOT));
            } else {
                break;
            }
        }
        if (count < 1) {
            words.refuse(RedisArguments.SYNTAX_ERROR);
        }
        return new ScanOptions(cursor, match, (int) Math.min(count, COUNT_MAX), type);
    }

    /** The reply: the next cursor, and the elements as a list called {@code name}. */
    static Answer answer(long next, String name, List<String> elements) {
        return Answer.done(out -> {
            out.text("cursor", Long.toString(next));
            out.texts(name, elements);
        });
    }
}
