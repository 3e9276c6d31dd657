package io.windlass.kernel.field;

import io.windlass.kernel.answer.Malformed;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The start of a page in a list whose cursors are digits: a key of several numbers. A small cursor
 * is an offset, as the nodes of format 3 give them out.
 *
 * @param numbers empty for an offset
 */
public record NumberKey(int offset, List<Long> numbers) {
    public static final NumberKey FIRST = new NumberKey(0, List.of());

    /** The refusal of a key that no page of the list has given out. */
    public static final Malformed FOREIGN =
            new Malformed(FieldType.INVALID_FIELD, "cursor", "cursor must be the next_cursor of a page of this list");

    /** Makes each key larger than any offset. */
    private static final String MARK = "key:";

    public boolean isOffset() {
        return numbers.isEmpty();
    }

    /** The cursor of a key. */
    public static String text(List<Long> numbers) {
        String joined = numbers.stream().map(String::valueOf).collect(Collectors.joining(",", MARK, ""));
        return new BigInteger(joined.getBytes(StandardCharsets.US_ASCII)).toString();
    }

    static Read<NumberKey> read(String name, Object raw) {
        if (!(raw instanceof String text) || !text.matches("[1-9][0-9]{11,3999}")) {
            return FieldTypes.digits(0, Integer.MAX_VALUE)
                    .read(name, raw)
                    .then(offset -> Read.good(new NumberKey(offset.intValue(), List.of())));
        }
        String joined = new String(new BigInteger(text).toByteArray(), StandardCharsets.US_ASCII);
        try {
            return Read.good(new NumberKey(
                    0,
                    Stream.of(joined.substring(MARK.length()).split(",", -1))
                            .map(Long::valueOf)
                            .toList()));
        } catch (NumberFormatException damaged) {
            return new Read.Bad<>(FOREIGN);
        }
    }
}
