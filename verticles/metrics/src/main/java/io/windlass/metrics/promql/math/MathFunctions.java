package io.windlass.metrics.promql.math;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToIntFunction;

/** Functions of one number. */
public final class MathFunctions {

    /** The last second of the year 9999, the limit of the date functions. */
    private static final double LAST_SECOND = 253_402_300_799d;

    private static final Map<String, DoubleUnaryOperator> NUMBERS = Map.ofEntries(
            Map.entry("abs", Math::abs),
            Map.entry("ceil", Math::ceil),
            Map.entry("floor", Math::floor),
            Map.entry("exp", Math::exp),
            Map.entry("sqrt", Math::sqrt),
            Map.entry("ln", Math::log),
            Map.entry("log2", x -> Math.log(x) / Math.log(2)),
            Map.entry("log10", Math::log10),
            Map.entry("sgn", Math::signum),
            Map.entry("deg", Math::toDegrees),
            Map.entry("rad", Math::toRadians),
            Map.entry("sin", Math::sin),
            Map.entry("cos", Math::cos),
            Map.entry("tan", Math::tan),
            Map.entry("asin", Math::asin),
            Map.entry("acos", Math::acos),
            Map.entry("atan", Math::atan),
            Map.entry("sinh", Math::sinh),
            Map.entry("cosh", Math::cosh),
            Map.entry("tanh", Math::tanh),
            Map.entry("asinh", MathFunctions::asinh),
            Map.entry("acosh", x -> Math.log(x + Math.sqrt(x * x - 1))),
            Map.entry("atanh", x -> (Math.log1p(x) - Math.log1p(-x)) / 2));

    private static final Map<String, DoubleUnaryOperator> DATES = Map.of(
            "year", date(ZonedDateTime::getYear),
            "month", date(ZonedDateTime::getMonthValue),
            "day_of_month", date(ZonedDateTime::getDayOfMonth),
            "day_of_year", date(ZonedDateTime::getDayOfYear),
            "day_of_week", date(time -> time.getDayOfWeek().getValue() % 7),
            "days_in_month", date(time -> time.toLocalDate().lengthOfMonth()),
            "hour", date(ZonedDateTime::getHour),
            "minute", date(ZonedDateTime::getMinute));

    private MathFunctions() {}

    public static DoubleUnaryOperator named(String name) {
        return NUMBERS.getOrDefault(name, DATES.get(name));
    }

    public static boolean has(String name) {
        return named(name) != null;
    }

    private static double asinh(double x) {
        double size = Math.abs(x);
        return Math.copySign(Math.log1p(size + size * size / (1 + Math.hypot(1, size))), x);
    }

    /** A part of the date, in UTC, that a number of seconds since 1970 stands for. */
    private static DoubleUnaryOperator date(ToIntFunction<ZonedDateTime> part) {
        return seconds -> {
            if (!(Math.abs(seconds) <= LAST_SECOND)) {
                return Double.NaN;
            }
            Instant time = Instant.ofEpochSecond((long) seconds);
            return part.applyAsInt(time.atZone(ZoneOffset.UTC));
        };
    }

    public static double round(double value, double to) {
        double parts = 1 / to;
        return Math.floor(value * parts + 0.5) / parts;
    }
}
