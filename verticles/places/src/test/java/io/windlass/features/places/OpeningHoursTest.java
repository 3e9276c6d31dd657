package io.windlass.features.places;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.geo.Coordinates;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.field.Read;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OpeningHoursTest {
    private static final String ZONE = "Europe/Vienna";
    private static final Coordinates VIENNA = Coordinates.ofDegrees(48.2, 16.37);

    /** 5 July 2027 is a Monday. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Mo-Fr 09:00-17:00             | 05T09:00 | true",
                "Mo-Fr 09:00-17:00             | 05T17:00 | false",
                "Mo-Fr 09:00-17:00             | 10T12:00 | false",
                "Mo-Fr 08:00-12:00,13:00-17:00 | 05T12:30 | false",
                "Mo-Fr 08:00-18:00, Sa 10-14   | 10T11:00 | true",
                "Fr-Su 22:00-04:00             | 10T03:59 | true",
                "Su 22:00-04:00                | 05T03:59 | true",
                "Sa-Mo 10:00-12:00             | 11T10:00 | true",
                "10:00-12:00; We off           | 07T11:00 | false",
                "10:00-12:00; PH off           | 07T11:00 | true",
                "24/7                          | 07T03:00 | true",
                "monday 9 - 17                 | 05T16:59 | true",
                "Mon: 9.30\u201317.15          | 05T17:14 | true",
                "00:00-24:00                   | 05T23:59 | true",
                "Monday: 9:00 AM \u2013 5:00\u202fPM | 05T16:59 | true",
                "Monday: 9:00 AM \u2013 5:00\u202fPM | 05T17:00 | false",
                "Mon 9am-5pm, Tue 10 a.m.-4 pm | 06T09:30 | false",
                "Mo 5-9 pm                     | 05T16:59 | false",
                "Mo 9-5 pm                     | 05T09:00 | true",
                "Mo 10 pm-2 am                 | 06T01:59 | true",
                "Mo 12 am-12 pm                | 05T12:00 | false",
                "Monday: Open 24 hours         | 05T00:00 | true",
                "Monday 8:0-18:30; Friday 0:0-0:0 | 05T18:29 | true",
                "Monday 11:0-2:0 | 06T01:59 | true",
                "Mo-Fr 8-18; Sa 8-12 | 10T12:00 | false",
                "Monday: 6:00 - 10:00 PM | 05T17:00 | false",
                "Mon to Fri 9am to 5pm | 06T16:00 | true",
                "Mo 12-5 pm | 05T12:00 | true",
                "Monday 8:0-18:30; Friday 0:0-0:0 | 09T03:00 | true",
                "PH,Mo-Su 10:00-22:00          | 05T12:00 | true",
                "Mo-Su 11:00-15:00, Mo-Su 18:00-22:00 | 05T12:00 | true",
                "Mo-Su 11:00-15:00; Mo-Su 18:00-22:00 | 05T12:00 | false",
                "Mo-Sa 09:00-18:00; Su,PH off  | 10T12:00 | true",
                "Mo-Su 09:00-18:00; Su,PH off  | 11T12:00 | false",
                "Mo-Fr 08:00-18:00; 12:00-13:00 off | 05T12:30 | false",
                "Mo-Fr 08:00-18:00; 12:00-13:00 off | 05T13:30 | true",
                "Mo-Sa 18:00-02:00; Su off     | 11T01:00 | true",
                "18:00-02:00; Sa off           | 11T01:00 | false",
                "Apr-Oct Mo-Su 10:00-18:00     | 05T12:00 | true",
                "Oct-Apr 10:00-18:00           | 05T12:00 | false",
                "Dec 01-Jul 05 10:00-18:00     | 05T12:00 | true",
                "Mo-Su 11-22; Jul 4-6 off      | 05T12:00 | false",
                "Mo-Su 11-22; Jul 4-6 off      | 07T12:00 | true",
                "24/7; easter +99 days off     | 05T12:00 | false",
                "24/7; 2026 Jul 05 off         | 05T12:00 | true",
                "week 01-53/2 Mo 10:00-18:00   | 05T12:00 | true",
                "week 01-53/2 Mo 10:00-18:00   | 12T12:00 | false",
                "Mo[1] 10:00-18:00             | 12T12:00 | false",
                "Mo[-1] 10:00-18:00            | 26T12:00 | true",
                "Tu-Sa 18:00+                  | 06T17:00 | false",
                "Tu-Sa 18:00-22:00+            | 06T21:00 | true",
                "Mo-Fr 09:00-17:00;            | 05T09:00 | true",
            })
    void hoursHoldAsTheyAreWritten(String hours, String time, boolean isOpen) {
        assertEquals(isOpen ? Opening.OPEN : Opening.CLOSED, at(hours, time, ZONE, ZONE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Mo-Fr 5:30-18:00; Sa 5:30-11:00 | 10T06:00",
                "Mo 13:00-17:00,08:00-12:00 | 05T09:00",
                "Mo 18:00-24:00,01:00-05:00 | 05T02:00",
                "Mo 1:00-5:00, 13:00-18:00 | 05T02:00"
            })
    void earlyHoursHoldWhereNoAfternoonFits(String hours, String time) {
        assertEquals(Opening.OPEN, at(hours, time, ZONE, ZONE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Mo 10:00+",
                "Mon: ; Tue: 9am-5pm",
                "Tue-Sun: 9am-5pm\nMon:",
                "Mo 08:00-11:00+",
                "sunrise-sunset",
                "Mo 10:00-14:00 \"by appointment\"",
                "Tu 10:00-14:00 || \"call us\"",
                "Mo-Fr 08:00-16:00; SH off"
            })
    void whatTheHoursLeaveOpenIsUnknown(String hours) {
        assertEquals(Opening.UNKNOWN, at(hours, "05T12:00", ZONE, ZONE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Mon-Fri, 9am-12pm, 2pm-6pm",
                "Mon-Fri 9am-12pm\n2pm-6pm",
                "Monday:\r\n09:00-12:00\r\n14:00-18:00\r\nSunday\r\nClosed",
                "Mo-Fr 09:00-18:00\n12:00-14:00 off",
                "Mo-Fr; 00:00-09:00,12:00-14:00,18:00-24:00 off"
            })
    void timesAfterACommaOrALineBreakBelongToTheDaysBeforeThem(String hours) {
        assertEquals(
                List.of("05T10:00", "05T15:00"),
                Stream.of("05T03:00", "05T10:00", "05T13:00", "05T15:00", "11T10:00", "11T15:00")
                        .filter(time -> at(hours, time, ZONE, ZONE) != Opening.CLOSED)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Mo-Sa 11:00-14:00/Mo-Th 17:00-21:00/Fr,Sa 17:00-23:00 | OPEN",
                "Sat-Mon: 11am-2pm/Tue: closed/Sat-Mon: 5pm-10pm | OPEN",
                "Mo 11:00-14:00/Mo 17:00-21:00/Jul 05 17:00-19:00 | CLOSED",
                "Mo-Su 09:00-21:00/Mo 08:00-11:00/Mo 17:00-21:00 | CLOSED",
                "Mo-Sa 11:00-14:00/Mo 17:00-21:00 | CLOSED"
            })
    void itemsAndLinesAddUpIfOneWouldOtherwiseNeverHold(String rules, Opening atNoon) {
        var listed = (Read.Good<String>) new OpeningHoursType().read("hours", List.of(rules.split("/", -1)));
        for (String hours : List.of(listed.value(), rules.replace("/", "\r\n"))) {
            assertEquals(atNoon, at(hours, "05T12:00", ZONE, ZONE), hours);
            assertEquals(Opening.OPEN, at(hours, "05T18:00", ZONE, ZONE), hours);
        }
    }

    /** Epiphany is a holiday in all of Austria, and in parts of Germany. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "24/7; PH off          | 48.2 | 16.4 | 2027-01-01T12 | CLOSED",
                "24/7; PH off          | 48.2 | 16.4 | 2027-01-06T12 | CLOSED",
                "24/7; PH off          | 48.1 | 11.6 | 2027-01-06T12 | UNKNOWN",
                "24/7; PH off          | 48.1 | 11.6 | 2027-01-07T12 | OPEN",
                "24/7; PH off          | 48.2 | 16.4 | 2099-01-07T12 | UNKNOWN",
                "24/7; PH off          | 30   | -40  | 2027-01-07T12 | UNKNOWN",
                "24/7; PH -1 day off   | 48.2 | 16.4 | 2027-01-05T12 | CLOSED",
                "24/7; PH 10:00-14:00  | 48.1 | 11.6 | 2027-01-06T12 | OPEN",
                "20:00-04:00; PH off   | 48.1 | 11.6 | 2027-01-07T02 | UNKNOWN"
            })
    void holidaysAreThoseOfThePlaceOrUnknown(String text, double north, double east, String hour, Opening expected) {
        OpeningHours hours =
                OpeningHours.of(text, Coordinates.ofDegrees(north, east)).orElseThrow();
        long time = Instant.parse(hour + ":00:00Z").getEpochSecond() * 1_000_000_000L;

        assertEquals(expected, hours.at(time, List.of(ZoneId.of("UTC"))));
    }

    @Test
    void summerTimeIsThatOfTheZone() {
        assertEquals(Opening.OPEN, at("09:00-10:00", "05T07:30", "UTC", ZONE));
        assertEquals(Opening.CLOSED, at("09:00-10:00", "05T08:30", "UTC", ZONE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "24/7                         | 00:00-24:00 OPEN",
                "Tu-Fr 09:00-17:00            | ''",
                "Mo 08:00-12:00,12:00-17:30   | 08:00-17:30 OPEN",
                "Su-Mo 22:00-04:00            | 00:00-04:00 OPEN, 22:00-24:00 OPEN",
                "Mo 10:00-12:00+              | 10:00-12:00 OPEN, 12:00-22:00 UNKNOWN",
                "Mo 10:00-12:00; SH off       | 10:00-12:00 UNKNOWN"
            })
    void aMondayHasTheRangesInWhichItIsNotClosed(String hours, String expected) {
        assertEquals(
                expected,
                OpeningHours.of(hours, VIENNA).orElseThrow().ranges(LocalDate.of(2027, 7, 5)).stream()
                        .map(range -> range.from() + "-" + range.to() + " " + range.opening())
                        .collect(Collectors.joining(", ")));
    }

    @Test
    void atABorderOnlyWhatHoldsOnBothSidesIsKnown() {
        String[] zones = {"Europe/Lisbon", "Europe/Madrid"};
        assertEquals(Opening.OPEN, at("09:00-17:00", "05T12:00", ZONE, zones));
        assertEquals(Opening.UNKNOWN, at("09:00-17:00", "05T09:30", ZONE, zones));
        assertEquals(Opening.UNKNOWN, at("09:00-17:00", "05T12:00", ZONE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                ";",
                "sometimes",
                "Xx 09:00-17:00",
                "9",
                "25:00-26:00",
                "Mo 9-5",
                "Mon-Sat 11-10",
                "Mo 11:00-11:00",
                "Mo 9 to 5",
                "Mo 5-10",
                "Mo 5:30-10:00",
                "Mo 5pm-11",
                "Mo 9am-11",
                "Mo 10-2am",
                "Mo 8-9pm",
                "Mo 9-17; Sa 10-2",
                "08:00-12:00, 1:00-5:00",
                "Mo 08:00-12:00,01:00-05:00",
                "Mo 9am-12pm, 01:30-05:00",
                "Mo 11:00-14:00, 6:00-10:00",
                "Mo 08:00-12:00, 1:00-17:00",
                "Mo-Fr 08:00-17:00; Sa 1:00-5:00",
                "Su 2-6; Mo-Fr 9-17",
                "Mo 9am-17am",
                "Mo 9:00-5:00",
                "Mo 9.5-17",
                "Su off",
                "9am-5pm, Mon-Fri",
                "9am-5pm\nMon-Fri\n10am-2pm\nSat",
                "Mo-Fr; 09:00-17:00",
                "Monday; Closed",
                "Mon\nTue\n9am-5pm",
                "Mo 10:00",
                "Mo 09:00-99:00"
            })
    void whatIsUnclearIsNotUnderstood(String hours) {
        assertEquals(Optional.empty(), OpeningHours.of(hours, VIENNA));
    }

    @Seeds(10)
    void noTextMakesTheEvaluationFail(long seed) {
        String[] words = ("Mo Su Mo-Fr PH SH Jan Dec Feb easter week 2027 9999 0 01 29 31 53 99999999999"
                        + " 10:00 24:00 47:00 10:00-12:00 sunset ( ) [ ] [1] [-1] - - +"
                        + " / , , ; : || off open days \" 24/7 pm \\u é")
                .split(" ", -1);
        Random random = new Random(seed);
        for (int i = 0; i < 300; i++) {
            String text = random.ints(1 + random.nextInt(6), 0, words.length)
                    .mapToObj(word -> words[word])
                    .collect(Collectors.joining(random.nextBoolean() ? " " : ""));
            assertDoesNotThrow(
                    () -> OpeningHours.of(text, VIENNA).map(one -> one.at(0, List.of(ZoneId.of(ZONE)))), text);
        }
    }

    /** Summer time ends on 31 October 2027. */
    @ParameterizedTest
    @ValueSource(strings = {"Sa 18:05-02:30; Su 09:10-12:00", "Fr 17:20+", "Sa 10:00-sunset", "Oct 31"})
    void aStateHoldsForAsLongAsItIsSaidToBeSteady(String text) {
        OpeningHours hours = OpeningHours.of(text, VIENNA).orElseThrow();
        List<ZoneId> zones = List.of(ZoneId.of(ZONE), ZoneId.of("Europe/Kiev"));
        long time = Instant.parse("2027-10-29T00:00:00Z").getEpochSecond() * 1_000_000_000L;
        long until = time;
        Opening state = Opening.UNKNOWN;
        int evaluations = 0;
        for (int minute = 0; minute < 4 * 24 * 60; minute++, time += 60_000_000_000L) {
            if (time >= until) {
                state = hours.at(time, zones);
                until = time + hours.steadyNanos(time, zones);
                evaluations++;
            }
            assertEquals(hours.at(time, zones), state, "minute " + minute);
        }
        assertTrue(evaluations < 50, evaluations + " evaluations");
    }

    private static Opening at(String hours, String time, String clock, String... zones) {
        return OpeningHours.of(hours, VIENNA)
                .orElseThrow()
                .at(nanos(time, clock), Stream.of(zones).map(ZoneId::of).toList());
    }

    private static long nanos(String time, String zone) {
        Instant instant =
                LocalDateTime.parse("2027-07-" + time).atZone(ZoneId.of(zone)).toInstant();
        return instant.getEpochSecond() * 1_000_000_000L;
    }
}
