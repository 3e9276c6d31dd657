package io.windlass.kernel.answer;

/**
 * The request is invalid regardless of state. Nothing was executed, and its id remains unused.
 *
 * @param code the error code, for example {@code amount-scale}
 * @param field the name of the invalid field, or its path separated by {@code /}; empty if the
 *     error concerns the whole request
 * @param detail a one-sentence explanation
 */
public record Malformed(String code, String field, String detail) implements Answer {
    /** The code of a request, or of an item of a batch, that its sender has no right to. */
    public static final String FORBIDDEN = "forbidden";

    /** The error code of a command whose events are larger than a frame of the log. */
    public static final String COMMAND_TOO_LARGE = "command-too-large";

    /** The error code of a position at which the feature has no event. */
    public static final String UNKNOWN_POSITION = "unknown-position";

    /** The error code of a position or id whose event is older than the log retains. */
    public static final String POSITION_EXPIRED = "position-expired";

    /** Escapes a client-chosen name for use in {@link #field} (RFC 6901, section 3). */
    public static String escaped(String name) {
        return name.replace("~", "~0").replace("/", "~1");
    }

    /** This error of an item, within its list. An item names itself by the name of the list. */
    public Malformed inItem(String list, int index) {
        String member = field.equals(list) ? "" : "/" + field;
        return new Malformed(code, list + "/" + index + member, detail);
    }
}
