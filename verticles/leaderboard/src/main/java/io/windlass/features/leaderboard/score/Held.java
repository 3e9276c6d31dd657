package io.windlass.features.leaderboard.score;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * One version of a member's score: points u64 u64 | since u64. Each score event records the
 * previous version, so a member's events form a backward chain through the log.
 *
 * @param points the score and sub-score
 * @param since the sequence of the event that set them, or 0 for no score
 */
public record Held(Points points, long since) {
    public static final Held NOTHING = new Held(Points.NONE, 0);

    public boolean isNothing() {
        return since == 0;
    }

    public void write(Sink sink) {
        sink.u64(points.first()).u64(points.second()).u64(since);
    }

    public static Held read(Source source) {
        return new Held(new Points(source.u64(), source.u64()), source.u64());
    }
}
