package io.windlass.features.leaderboard.score;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.kernel.rule.Differences;
import java.util.Optional;

/**
 * A reported score or delta.
 *
 * <pre>
 *   flags u8 (1 = a change, 2 = has a sub-score) | value u64 | [sub-score u64]
 * </pre>
 *
 * @param isChange whether the value is a change
 * @param value the score or delta; a delta is never {@code Long.MIN_VALUE}, so it can be negated
 * @param second the sub-score
 */
public record ScoreReport(boolean isChange, long value, Optional<Long> second) {
    private static final int CHANGE = 1;
    private static final int HAS_SECOND = 2;

    /** Applies this report to {@code before}; empty if the score would overflow. */
    public Optional<Points> after(Operator operator, boolean isAscending, Optional<Points> before) {
        Points now = before.orElse(Points.NONE);
        long change = operator == Operator.DECR ? -value : value;
        long first = isChange ? now.first() + change : value;
        boolean overflows = ((now.first() ^ first) & (change ^ first)) < 0;
        if (isChange && overflows) {
            return Optional.empty();
        }
        Points next = new Points(first, second.orElse(now.second()));
        boolean stays = operator == Operator.BEST
                && before.isPresent()
                && !(isAscending ? now.isHigherThan(next) : next.isHigherThan(now));
        return Optional.of(stays ? now : next);
    }

    /** The fields of a request in which this report differs from another one. */
    public Differences differences(ScoreReport other) {
        Differences differs = new Differences();
        if (isChange != other.isChange) {
            differs.add("score").add("delta");
        } else {
            differs.compare(isChange ? "delta" : "score", value, other.value);
        }
        return differs.compare("subscore", second, other.second);
    }

    public void write(Sink sink) {
        sink.u8((isChange ? CHANGE : 0) | (second.isPresent() ? HAS_SECOND : 0)).u64(value);
        second.ifPresent(sink::u64);
    }

    public static ScoreReport read(Source source) {
        int flags = source.u8();
        long value = source.u64();
        boolean hasSecond = (flags & HAS_SECOND) != 0;
        return new ScoreReport((flags & CHANGE) != 0, value, hasSecond ? Optional.of(source.u64()) : Optional.empty());
    }
}
