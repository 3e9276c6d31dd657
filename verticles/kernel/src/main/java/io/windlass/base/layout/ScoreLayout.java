package io.windlass.base.layout;

/**
 * A packed score. Little-endian.
 *
 * <pre>
 *    0                8                16               24               32
 *   +----------------+----------------+----------------+----------------+
 *   | id, high half  | id, low half   | leaderboard    | value          |
 *   +----------------+----------------+----------------+----------------+
 *    32               40   41   42                                      80
 *   +----------------+----+----+----------------------------------------+
 *   | sub-score      |flag| n  | the user's id, n bytes; zero-padded    |
 *   +----------------+----+----+----------------------------------------+
 * </pre>
 */
public final class ScoreLayout {
    /** The size of a command. */
    public static final int BYTES = 80;

    /** Flag: the value is added to the score. */
    public static final int CHANGE = 1;

    /** Flag: the command has a sub-score. */
    public static final int SUB_SCORE = 1 << 1;

    public static final int BOARD_AT = 16;
    public static final int VALUE_AT = 24;
    public static final int SUB_SCORE_AT = 32;
    public static final int FLAGS_AT = 40;
    public static final int LENGTH_AT = 41;
    public static final int USER_AT = 42;
    public static final int USER_BYTES_MAX = BYTES - USER_AT;

    private ScoreLayout() {}
}
