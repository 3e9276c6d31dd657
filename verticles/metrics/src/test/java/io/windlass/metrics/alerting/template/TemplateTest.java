package io.windlass.metrics.alerting.template;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class TemplateTest {

    private static String expand(String text) {
        Map<String, String> labels = Map.of("instance", "db1:9100", "job", "node");
        Series one = new Series(Labels.of("host", "x"), new long[] {1}, new double[] {7});
        return Template.expand(text, new TemplateScope(labels, 1234.5, 1_800_000_000_000L, query -> List.of(one)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            value = {
                "{{ $labels.instance }} of {{ .Labels.job }}@db1:9100 of node",
                "{{ $labels.unknown }}.@.",
                "{{ $value }}@1234.5",
                "{{ $labels }}@map[instance:db1:9100 job:node]",
                "{{ reReplaceAll \":(.*)\" \"/$1\" $labels.instance }}@db1/9100",
                "{{ if match \"b1\" $labels.instance }}{{ print \"a\" \"b\" }}{{ end }}@ab",
                "{{ $labels.instance | urlquery }} {{ parseDuration \"2m\" }}@db1%3A9100 120",
                "{{ range $k, $v := $labels }}{{$k}}={{$v}};{{ end }}@instance=db1:9100;job=node;",
                "{{ range $s := query \"up\" | sortByLabel \"host\" }}{{ $s.Value }}{{ end }}@7",
                "{{ $value | humanize }}@1.234k",
                "{{ $value | humanize1024 }}B@1.206kiB",
                "{{ humanizeDuration 93784 }}@1d 2h 3m 4s",
                "{{ humanizePercentage 0.123 }}@12.3%",
                "{{ printf \"%.1f%% of %s\" $value $labels.job }}@1234.5% of node",
                "{{ if gt $value 1000.0 }}much{{ else }}little{{ end }}@much",
                "{{ if eq $labels.job \"x\" }}a{{ else if $value }}b{{ else }}c{{ end }}@b",
                "{{ with query \"up\" }}{{ . | first | value }}{{ end }}@7",
                "{{ range query \"up\" }}{{ .Labels.host }}={{ .Value }}{{ end }}@x=7",
                "{{ $x := toUpper $labels.job }}{{ $x }}@NODE",
                "{{ reverse \"a\" }}@<error expanding template: function \"reverse\" not defined>",
            })
    void templatesAreFilledInAsPrometheusDoes(String template, String expected) {
        assertEquals(expected, expand(template));
    }

    static List<String> examples() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/alerting/templates.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void theLanguageOfGoIsUnderstood(String example) {
        String[] sides = example.split(" => ", 2);
        assertEquals(sides[1], expand(sides[0]));
    }

    @Test
    void unknownNamesAreRefusedBeforeARuleFires() {
        for (String text : List.of(
                "{{ if false }}{{ reverse 1 }}{{ end }}",
                "{{ $label.job }}",
                "{{ $x = 1 }}",
                "{{ if 1 }}{{ $x := 1 }}{{ end }}{{ $x }}",
                "{{ define `a` }}{{ $value }}{{ end }}",
                "{{ break }}")) {
            assertThrows(TemplateException.class, () -> Template.check(text), text);
        }
    }

    /** Damaged templates end in a text or an error message, never in another exception. */
    @Test
    void noTemplateEndsARound() throws IOException {
        Random random = new Random(1);
        List<String> words = List.of(String.join(" ", examples()).split(" ", -1));
        for (String example : examples()) {
            for (int i = 0; i < 100; i++) {
                String[] changed = example.split(" ", -1);
                changed[random.nextInt(changed.length)] = words.get(random.nextInt(words.size()));
                String text = String.join(" ", changed);
                assertDoesNotThrow(() -> expand(text), text);
            }
        }
    }

    @Test
    void malformedTemplatesAreRefused() {
        for (String text : List.of("{{ if $x }}", "{{ ", "{{ end }}", "{{ ( }}", "{{ | }}", "{{ }}")) {
            assertThrows(TemplateException.class, () -> Template.check(text), text);
        }
    }

    @Test
    void whatWouldGrowForEverEnds() {
        String nested = "{{ range query \"up\" }}".repeat(50) + "x" + "{{ end }}".repeat(50);
        assertEquals("x", expand(nested));
        String doubling = "{{ $x := 1 }}" + "{{ $x := printf \"%s%s\" $x $x }}".repeat(60);
        assertTrue(expand(doubling).contains("too long"));
        assertThrows(TemplateException.class, () -> Template.check("{{ if 1 }}".repeat(50_000)));
        assertTrue(expand("{{ $value }}".repeat(20_000)).contains("too long"));
        assertThrows(TemplateException.class, () -> Template.check("{{ " + "(".repeat(5_000)));
        String endless = "{{ define `a` }}{{ template `a` }}{{ end }}{{ template `a` }}";
        assertTrue(expand(endless).contains("too deeply"));
        assertTrue(expand("{{ range 1000000000 }}{{ end }}").contains("too long"));
        String tree = "{{ $x := 1 }}{{ range 19 }}{{ $x = args $x $x $x }}{{ end }}{{ $x }}";
        assertTrue(expand(tree).contains("too long"));
    }
}
