package io.windlass.server.imports;

import io.windlass.server.imports.rows.UnclearFileException;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The order of day, month and year in a file's dates. */
enum DateOrder {
    DMY,
    MDY,
    YMD;

    private static final String PART = "([0-9]{1,4}|[A-Z]{3,9})";
    private static final Pattern PARTS =
            Pattern.compile(PART + "([-/. ]+)" + PART + "[-/., ]+([0-9]{1,4})(?:[T ,].*)?");
    private static final Pattern COMPACT = Pattern.compile("^((?:19|20)[0-9]{2})([0-9]{2})([0-9]{2})$");

    /** As in POSIX, 69 is 1969 and 68 is 2068. */
    private static final int PIVOT = 69;

    /** Finds the order that fits all dates, keyed by line. Dates with dots have the day first. */
    static DateOrder of(SortedMap<Long, String> dates) throws UnclearFileException {
        for (String date : dates.values()) {
            if (DMY.parse(date).isPresent() != MDY.parse(date).isPresent()) {
                return DMY.parse(date).isPresent() ? DMY : MDY;
            }
        }
        for (Map.Entry<Long, String> date : dates.entrySet()) {
            String text = date.getValue();
            if (!DMY.parse(text).equals(MDY.parse(text)) && !text.matches("[0-9]+[.].*")) {
                throw new UnclearFileException(
                        date.getKey(),
                        "the date "
                                + text
                                + " may begin with the day or the month;"
                                + " use --dates DMY or --dates MDY");
            }
        }
        return DMY;
    }

    static boolean isDate(String text) {
        return DMY.parse(text).or(() -> MDY.parse(text)).isPresent();
    }

    LocalDate read(long line, String text) throws UnclearFileException {
        return parse(text)
                .orElseThrow(
                        () -> new UnclearFileException(line, "\"" + text + "\" is no date; write it like 2026-01-31"));
    }

    /** A time of day after the date is ignored. */
    Optional<LocalDate> parse(String text) {
        String usual = Normalizer.normalize(text, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT);
        Matcher parts = PARTS.matcher(COMPACT.matcher(usual).replaceFirst("$1-$2-$3"));
        if (!parts.matches()) {
            return Optional.empty();
        }
        String first = parts.group(1);
        String second = parts.group(3);
        String third = parts.group(4);
        if (this == YMD || first.matches("[0-9]{4}")) {
            return date(first, second, third);
        }
        boolean isMonthFirst = isName(first) || (this == MDY && !isName(second));
        return isMonthFirst ? date(third, first, second) : date(third, second, first);
    }

    private static Optional<LocalDate> date(String year, String month, String day) {
        try {
            int number = Integer.parseInt(year);
            int century = number < PIVOT ? 2_000 : 1_900;
            return Optional.of(
                    LocalDate.of(number < 100 ? century + number : number, month(month), Integer.parseInt(day)));
        } catch (NumberFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Month month(String text) {
        return Arrays.stream(Month.values())
                .filter(month -> month.name().startsWith(text))
                .findFirst()
                .orElseGet(() -> Month.of(Integer.parseInt(text)));
    }

    private static boolean isName(String part) {
        return Character.isLetter(part.charAt(0));
    }
}
