package io.windlass.features.leaderboard.score;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.leaderboard.board.Operator;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Differences;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * A reported score or delta.
 *
 * <pre>
 *   flags u8 (1 = a change, 2 = has a sub-score, 4 = has decimals, 8 = has a season) | value u64
 *   | [sub-score u64] | [decimals u8] | [season u32]
 * </pre>
 *
 * @param isChange whether the value is a change
 * @param value the score or delta; a delta is never {@code Long.MIN_VALUE}, so it can be negated
 * @param second the sub-score
 * @param decimals those of the {@link Units} of the value; in an event, those of the leaderboard
 * @param season the ordinal of the season, if the report names one
 */
public record ScoreReport(
        boolean isChange,
        long value,
        Optional<Long> second,
        @Since(5) int decimals,
        @Since(5) Optional<Long> season) {
    private static final int CHANGE = 1;
    private static final int HAS_SECOND = 2;
    private static final int HAS_DECIMALS = 4;
    private static final int HAS_SEASON = 8;

    public ScoreReport(boolean isChange, long value, Optional<Long> second) {
        this(isChange, value, second, 0, Optional.empty());
    }

    /** The report of a number that {@link ScoreType} has read. */
    public static ScoreReport of(boolean isChange, Number number, Optional<Long> second, Optional<Long> season) {
        if (number instanceof BigDecimal fraction) {
            int decimals = Units.decimalsOf(fraction).orElseThrow();
            return new ScoreReport(isChange, Units.of(fraction, decimals).orElseThrow(), second, decimals, season);
        }
        return new ScoreReport(isChange, number.longValue(), second, 0, season);
    }

    /** The same report in other units; empty if they cannot hold it. */
    public Optional<ScoreReport> withDecimals(int others) {
        return Units.of(number(), others)
                .filter(units -> !isChange || units != Long.MIN_VALUE)
                .map(units -> new ScoreReport(isChange, units, second, others, season));
    }

    /** The field of a request that has the value. */
    public String field() {
        return isChange ? "delta" : "score";
    }

    private BigDecimal number() {
        return BigDecimal.valueOf(value, decimals).stripTrailingZeros();
    }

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
            differs.compare(field(), number(), other.number());
        }
        if (season.isPresent() && other.season.isPresent()) {
            differs.compare("season", season, other.season);
        }
        return differs.compare("subscore", second, other.second);
    }

    public void write(Sink sink) {
        sink.u8((isChange ? CHANGE : 0)
                        | (second.isPresent() ? HAS_SECOND : 0)
                        | (decimals > 0 ? HAS_DECIMALS : 0)
                        | (season.isPresent() ? HAS_SEASON : 0))
                .u64(value);
        second.ifPresent(sink::u64);
        if (decimals > 0) {
            sink.u8(decimals);
        }
        if (season.isPresent()) {
            sink.u32(season.get().intValue());
        }
    }

    public static ScoreReport read(Source source) {
        int flags = source.u8();
        long value = source.u64();
        boolean hasSecond = (flags & HAS_SECOND) != 0;
        return new ScoreReport(
                (flags & CHANGE) != 0,
                value,
                hasSecond ? Optional.of(source.u64()) : Optional.empty(),
                (flags & HAS_DECIMALS) != 0 ? source.u8() : 0,
                (flags & HAS_SEASON) != 0 ? Optional.of((long) source.u32()) : Optional.empty());
    }
}
