package io.windlass.features.places;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Respells hours as people, maps and review sites write them in OpenStreetMap's grammar. */
final class HoursSpelling {
    private static final int HOUR = 60;
    private static final int NOON = 12;
    private static final int DAY = 24 * HOUR;

    private static final Pattern SPACE = Pattern.compile("[\\u00a0\\u2009\\u202f\\t ]+");
    private static final Pattern DASH = Pattern.compile("(?i)[\\p{Pd}\\u2212~\\uff5e]|(?<![a-z])to(?![a-z])");
    private static final Pattern NEXT_RULE = Pattern.compile(" ?;[; ]*");
    private static final Pattern WHOLE_DAY = Pattern.compile("(?i)(open )?24 hours");

    private static final Pattern WEEKDAY =
            Pattern.compile("(?i)(?<![a-z])(mo(n|nd|nday)?|tu(e|es|esday)?|we(d|dnesday)?"
                    + "|th(u|ur|urs|ursday)?|fr(i|iday)?|sa(t|turday)?|su(n|nday)?)"
                    + "(?![a-z])\\.?( ?:)?");

    /** A form leaves the times of a day blank, as in {@code Sun:}. The grammar would read that as all day. */
    private static final Pattern BLANK_DAY = Pattern.compile("(?i)(?<=[a-z.]):(?=\\s*(?:;|$))");

    /** Captures hours, minutes and am/pm. */
    private static final String TIME = "([0-9]{1,2})(?:[:.]([0-9]{1,2}))?(?: ?([ap])\\.?m\\.?)?";

    /** A range of times, unless the numbers are days of a month, weeks or weekdays of a month. */
    private static final Pattern TIMES =
            Pattern.compile("(?i)(?<![0-9:.\\[])" + TIME + " ?- ?" + TIME + "(?![0-9:\\]])");

    private static final String SHORT_DAY = "(?:Mo|Tu|We|Th|Fr|Sa|Su)";

    /** Looks ahead at times, unless they are a break such as {@code 12:00-13:00 off}. */
    private static final String OPEN_TIMES = "(?=" + TIME + " ?-)(?![0-9apm:., -]*(?:off|closed))";

    /** The grammar would read {@code Mo-Fr, 09:00-17:00} as two rules, of which the first lasts all day. */
    private static final Pattern DAYS_APART =
            Pattern.compile("(?i)(?<=\\b" + SHORT_DAY + ") *[,\\r\\n]\\s*(?:" + OPEN_TIMES + "|(?=closed))");

    /** Days in a line of their own may last all day, or share the times of the next line. */
    private static final Pattern DAYS_IN_LINES = Pattern.compile("\\b" + SHORT_DAY + " *[\\r\\n]\\s*" + SHORT_DAY);

    /** Maps write the second range of a day in a line of its own. */
    private static final Pattern TIMES_APART = Pattern.compile("(?i)(?<=[0-9m.]) ?[\\r\\n]\\s*" + OPEN_TIMES);

    private static final Pattern BEFORE_DATES =
            Pattern.compile("(?i)(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|week)[a-z]*");

    private static final int TO = 3;

    /** A bare start from this hour on may be in the morning, as in {@code 8-9 pm}. */
    private static final int MORNING = 6;

    /** Yelp's data set has a 24-hour clock, and is alone in writing {@code 2:0}. */
    private static final Pattern UNPADDED = Pattern.compile("[0-9]:0(?![0-9])");

    private static final Pattern STANDARD = Pattern.compile("[0-9]{2}:[0-9]{2} ?- ?[0-9]{2}:[0-9]{2}");
    private static final Pattern OF_TWELVE = Pattern.compile("[1-9]|1[0-2]");

    private static final Pattern LIST_SEPARATOR = Pattern.compile("[ ,;]*");

    private boolean isUnclear;
    private boolean shows24Hours;
    private boolean needs24Hours;

    /** A range such as {@code 1:00-5:00} is in the morning only if another one shows that the business opens early. */
    private boolean needsEarlyHours;

    private boolean showsEarlyHours;

    /** The end of the previous range, in the text and in minutes. */
    private int previousEnd;

    private int previousTo;

    private HoursSpelling() {}

    /** The text for the parser; empty if it can be read in two ways, as {@code 9-5} can. */
    static Optional<String> of(String text) {
        String plain = DASH.matcher(SPACE.matcher(text).replaceAll(" ")).replaceAll("-");
        String whole = WHOLE_DAY.matcher(plain).replaceAll("00:00-24:00");
        String filled = BLANK_DAY.matcher(whole).replaceAll(" unknown");
        String named = WEEKDAY.matcher(filled).replaceAll(HoursSpelling::weekday);
        String joined =
                TIMES_APART.matcher(DAYS_APART.matcher(named).replaceAll(" ")).replaceAll(",");
        String rules = NEXT_RULE
                .matcher(HoursList.join(joined.lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .toList()))
                .replaceAll(";")
                .strip();
        int start = rules.startsWith(";") ? 1 : 0;
        int end = Math.max(start, rules.length() - (rules.endsWith(";") ? 1 : 0));
        String days = rules.substring(start, end);
        HoursSpelling spelling = new HoursSpelling();
        String times = TIMES.matcher(days).replaceAll(range -> spelling.times(range, days));
        return spelling.isUnclear
                        || DAYS_IN_LINES.matcher(named).find()
                        || (spelling.needs24Hours && !spelling.shows24Hours)
                        || (spelling.needsEarlyHours && !spelling.showsEarlyHours)
                ? Optional.empty()
                : Optional.of(times);
    }

    private static String weekday(MatchResult name) {
        return name.group().substring(0, 1).toUpperCase(Locale.ROOT)
                + name.group().substring(1, 2).toLowerCase(Locale.ROOT)
                + (name.group().endsWith(":") ? " " : "");
    }

    private String times(MatchResult range, String text) {
        boolean isBare = range.group().chars().allMatch(c -> c <= '9' && c != ':' && c != '.');
        if (isBare && isInDates(text, range.start())) {
            return range.group();
        }
        String half = range.group(TO + 3);
        int to = minutes(range, TO, half);
        int from = minutes(range, 0, range.group(3));
        boolean isEndOfTwelve =
                half == null && OF_TWELVE.matcher(range.group(TO + 1)).matches();
        boolean isStartOfTwelve = OF_TWELVE.matcher(range.group(1)).matches();
        boolean isStartEarly = from < (NOON + 1) * HOUR;
        if (range.group(3) != null) {
            isUnclear |= isEndOfTwelve;
        } else if (half != null && isStartEarly) {
            // The start inherits am/pm if that keeps it before the end: 5-9 pm, but not 9-5 pm.
            int inherited = minutes(range, 0, half);
            if (inherited < to) {
                isUnclear |=
                        inherited != from && (!isStartOfTwelve || (range.group(2) == null && from >= MORNING * HOUR));
                from = inherited;
            } else {
                isUnclear |= isStartOfTwelve && to <= from;
            }
        } else if (half == null && !UNPADDED.matcher(text).find()) {
            isUnclear |= isEndOfTwelve && isStartEarly && to <= from;
            shows24Hours |= !isStartOfTwelve || !isEndOfTwelve;
            needs24Hours |= !STANDARD.matcher(range.group()).matches();
            checkAfternoon(range, text, from, isStartOfTwelve && isEndOfTwelve);
        }
        isUnclear |= from > DAY;
        previousEnd = range.end();
        previousTo = to <= from ? to + DAY : to;
        return clock(from) + "-" + clock(previousTo);
    }

    /** Notes whether a range without am or pm may be in the afternoon, as in {@code 08:00-12:00, 1:00-5:00}. */
    private void checkAfternoon(MatchResult range, String text, int from, boolean isOfTwelve) {
        boolean isBeforeDawn = from >= HOUR && from < MORNING * HOUR;
        String separator = text.substring(previousEnd, range.start());
        if (previousEnd > 0 && LIST_SEPARATOR.matcher(separator).matches()) {
            isUnclear |= (isBeforeDawn || isOfTwelve) && from < previousTo && previousTo <= from + NOON * HOUR;
            // In 5:00-11:00, 13:00-18:00 the first range cannot be in the afternoon.
            showsEarlyHours |= !isOfTwelve && needsEarlyHours && previousTo <= from;
        }
        needsEarlyHours |= isOfTwelve && isBeforeDawn;
        showsEarlyHours |= !isOfTwelve && from >= HOUR && from <= MORNING * HOUR;
    }

    /**
     * The minutes since midnight.
     *
     * @param before the capture group before that of the hours
     * @param half "a" or "p"; null for 24-hour times
     */
    private int minutes(MatchResult range, int before, String half) {
        int hours = Integer.parseInt(range.group(before + 1));
        String digits = range.group(before + 2);
        int minutes = digits == null ? 0 : Integer.parseInt(digits);
        // 9.5 may be half past nine.
        isUnclear |= minutes >= HOUR || (minutes > 0 && digits.length() == 1 && isDotted(range));
        if (half != null) {
            isUnclear |= hours >= 2 * NOON || (hours > NOON && "a".equalsIgnoreCase(half));
            hours = hours % NOON + ("p".equalsIgnoreCase(half) ? NOON : 0);
        }
        return hours * HOUR + minutes;
    }

    /** Whether a month or {@code week} precedes the position, or a list of their numbers. */
    private static boolean isInDates(String text, int position) {
        int end = position;
        while (end > 0 && "0123456789-/, ".indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        int start = end;
        while (start > 0 && Character.isLetter(text.charAt(start - 1))) {
            start--;
        }
        String between = text.substring(end, position).strip();
        return (between.isEmpty() || between.endsWith(","))
                && BEFORE_DATES.matcher(text).region(start, end).matches();
    }

    private static boolean isDotted(MatchResult range) {
        return !range.group().contains(":");
    }

    static String clock(int minutes) {
        int hour = minutes / HOUR;
        return (hour < 10 ? "0" : "") + hour + (minutes % HOUR < 10 ? ":0" : ":") + minutes % HOUR;
    }
}
