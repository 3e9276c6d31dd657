package io.windlass.edge.binary;

import io.windlass.base.layout.ScoreLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A SCORES frame. */
public final class ScoreFrame extends PackedFrame {
    /** The maximum length of a user id, enough for a UUID. */
    public static final int USER_BYTES_MAX = ScoreLayout.USER_BYTES_MAX;

    /** Allocates an empty frame for up to {@code countMax} commands. */
    public ScoreFrame(int countMax) {
        super(FrameType.SCORES, countMax);
    }

    /**
     * Appends a change of a score.
     *
     * @param idHigh high half of the event id, which makes retries idempotent
     * @param idLow low half
     * @param leaderboard its handle
     * @param user the user's id, at most {@link #USER_BYTES_MAX} bytes of UTF-8
     * @throws IndexOutOfBoundsException if the frame is full
     */
    public void addChange(long idHigh, long idLow, long leaderboard, String user, long change) {
        add(idHigh, idLow, leaderboard, user, change, 0, ScoreLayout.CHANGE);
    }

    /**
     * Appends a score with a tie-breaking sub-score. The other parameters are as in {@link
     * #addChange}.
     */
    public void addScore(long idHigh, long idLow, long leaderboard, String user, long score, long subScore) {
        add(idHigh, idLow, leaderboard, user, score, subScore, ScoreLayout.SUB_SCORE);
    }

    private void add(long idHigh, long idLow, long leaderboard, String user, long value, long subScore, int flags) {
        byte[] name = user.getBytes(StandardCharsets.UTF_8);
        if (name.length > USER_BYTES_MAX) {
            throw new IllegalArgumentException("the id of a user is too long: " + user);
        }
        ByteBuffer words = words();
        int at = next();
        words.putLong(at, idHigh);
        words.putLong(at + Long.BYTES, idLow);
        words.putLong(at + ScoreLayout.BOARD_AT, leaderboard);
        words.putLong(at + ScoreLayout.VALUE_AT, value);
        words.putLong(at + ScoreLayout.SUB_SCORE_AT, subScore);
        words.put(at + ScoreLayout.FLAGS_AT, (byte) flags);
        words.put(at + ScoreLayout.LENGTH_AT, (byte) name.length);
        words.put(at + ScoreLayout.USER_AT, name);
        words.put(at + ScoreLayout.USER_AT + name.length, new byte[USER_BYTES_MAX - name.length]);
    }
}
