package io.windlass.features.places;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Joins opening hours that come as a list or in lines, and so do not say whether a rule replaces earlier ones. */
final class HoursList {
    private static final List<String> DAYS = List.of("mo", "tu", "we", "th", "fr", "sa", "su");
    private static final String DAY = "(" + String.join("|", DAYS) + ")[a-z]*";
    private static final String SPAN = DAY + "(?: ?\\p{Pd} ?" + DAY + ")?";
    private static final Pattern SPANS = Pattern.compile(SPAN);

    /** A rule that has only weekdays and times. */
    private static final Pattern WEEKLY =
            Pattern.compile("(?i)" + SPAN + "(?:, ?" + SPAN + "){0,6}[: ]+[0-9][0-9apm:.,\\h\\p{Pd}]*");

    private HoursList() {}

    /** Later rules replace earlier ones, but add to a weekly rule that they would leave without a day. */
    static String join(List<String> rules) {
        List<Set<Integer>> days = rules.stream().map(HoursList::weekdays).toList();
        int[] lastRules = new int[DAYS.size()];
        for (int i = 0; i < rules.size(); i++) {
            for (int day : days.get(i)) {
                lastRules[day] = i;
            }
        }
        StringBuilder text = new StringBuilder();
        Set<Integer> keptDays = new HashSet<>();
        for (int i = 0; i < rules.size(); i++) {
            if (i > 0) {
                text.append(Collections.disjoint(keptDays, days.get(i)) ? "; " : ", ");
            }
            String rule = rules.get(i);
            text.append(rule);
            if (days.get(i).stream().noneMatch(day -> rules.get(lastRules[day]).equals(rule))) {
                keptDays.addAll(days.get(i));
            }
        }
        return text.toString();
    }

    /** The days of a weekly rule; none for any other. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private static Set<Integer> weekdays(String rule) {
        if (!WEEKLY.matcher(rule).matches()) {
            return Set.of();
        }
        Set<Integer> days = new HashSet<>();
        Matcher span = SPANS.matcher(rule.toLowerCase(Locale.ROOT));
        while (span.find()) {
            int first = DAYS.indexOf(span.group(1));
            int last = span.group(2) == null ? first : DAYS.indexOf(span.group(2));
            for (int day = first; day != last; day = (day + 1) % DAYS.size()) {
                days.add(day);
            }
            days.add(last);
        }
        return days;
    }
}
