package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.export.ExportFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.idempotency.IdempotencyFeature;
import io.windlass.kernel.record.RowLayouts;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.table.CutPart;
import io.windlass.kernel.table.Tables;
import io.windlass.server.settings.Setting;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The numbers and names that released versions store, send to each other and publish. A release's
 * file has a line for each; a message's line ends with the first format that has it.
 */
class ReleasedNamesTest {
    private static final int RELEASED_FORMAT = 5;
    private static final String FORMAT = " format ";
    private static final List<Feature<?>> FEATURES = Stream.concat(
                    Features.all().stream(),
                    Stream.<Feature<?>>of(FormatFeature.ONLY, ExportFeature.ONLY, IdempotencyFeature.MONEY))
            .toList();

    static IntStream formats() {
        return IntStream.rangeClosed(2, RELEASED_FORMAT);
    }

    private static Path file(int format) {
        return Path.of("src/test/resources/released/format-" + format + "-names.txt");
    }

    private static Path rows(int format) {
        return Path.of("src/test/resources/released/format-" + format + "-rows.txt");
    }

    @BeforeAll
    static void writeTheFileOfANewRelease() throws IOException {
        if (Boolean.getBoolean("windlass.update") && !Files.exists(file(RELEASED_FORMAT))) {
            Files.write(file(RELEASED_FORMAT), lines(RELEASED_FORMAT));
        }
        if (Boolean.getBoolean("windlass.update") && !Files.exists(rows(RELEASED_FORMAT))) {
            Files.write(rows(RELEASED_FORMAT), layouts(RELEASED_FORMAT));
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    void everyReleasedNumberAndNameStays(int format) throws IOException {
        List<String> released = Files.readAllLines(file(format));
        List<String> current =
                lines(format).stream().map(ReleasedNamesTest::withoutFormat).toList();
        assertEquals(
                List.of(),
                released.stream()
                        .filter(line -> !current.contains(withoutFormat(line)))
                        .toList(),
                "these are released: keep them, and add what you need beside them");
    }

    @ParameterizedTest
    @MethodSource("formats")
    void releasedTablesKeepTheirOrder(int format) throws IOException {
        List<String> released = Files.readAllLines(file(format));
        assertEquals(
                released.stream().filter(line -> line.contains(" table ")).toList(),
                FEATURES.stream()
                        .flatMap(feature -> tables(feature, format))
                        .filter(released::contains)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, RELEASED_FORMAT})
    void releasedRowsOnlyGainComponentsOfANewFormat(int format) throws IOException {
        List<String> current = layouts(format);
        assertEquals(
                List.of(),
                Files.readAllLines(rows(format)).stream()
                        .filter(line -> !current.contains(line))
                        .toList(),
                "these rows are released: only append to them, with @Since(" + FormatFeature.NEWEST + ")");
    }

    @Test
    void noRowHasAComponentOfAFutureFormat() {
        FEATURES.stream()
                .flatMap(feature -> feature.tables().stream())
                .forEach(table -> assertEquals(table.words(), table.wordsIn(FormatFeature.NEWEST), table.name()));
    }

    private static List<String> layouts(int format) {
        return FEATURES.stream()
                .flatMap(feature -> feature.tables().stream())
                .flatMap(table -> RowLayouts.lines(table, format))
                .distinct()
                .toList();
    }

    /** A node that is sent an event which it does not know stops that partition. */
    @Test
    void everyMessageSaysTheFirstFormatThatHasItsNewestVersion() throws IOException {
        Map<String, Integer> formats = new TreeMap<>();
        for (String line : Files.readAllLines(file(RELEASED_FORMAT))) {
            if (!withoutFormat(line).equals(line)) {
                String format = line.substring(line.lastIndexOf(' ') + 1);
                formats.put(withoutFormat(line), Integer.parseInt(format));
            }
        }
        for (Feature<?> feature : FEATURES) {
            assertFormats(feature, "command", feature.commands(), formats);
            assertFormats(feature, "event", feature.events(), formats);
        }
    }

    @Test
    void whatIsStoredAnewHasAFormatOfItsOwn() {
        assertEquals(RELEASED_FORMAT + 1, FormatFeature.NEWEST);
    }

    /**
     * An older node loads a newer one's snapshot, and has its digest, until a new table is used.
     */
    @Test
    void anEmptyTableIsNeitherInSnapshotsNorInTheDigest() {
        Tables tables = new Tables(
                FEATURES.stream().flatMap(one -> one.tables().stream()).toList());
        Tables none = new Tables(List.of());
        assertEquals(none.digest(), tables.digest());
        assertEquals(
                none.cut().parts().stream().map(CutPart::table).toList(),
                tables.cut().parts().stream().map(CutPart::table).toList());
    }

    private static void assertFormats(
            Feature<?> feature, String kind, List<? extends MessageType<?>> types, Map<String, Integer> released) {
        for (MessageType<?> type : types) {
            boolean isWritten = types.stream()
                    .noneMatch(other -> other.number() == type.number() && other.version() > type.version());
            String message = withoutFormat(line(feature, kind, type));
            int expected = released.getOrDefault(message, FormatFeature.NEWEST);
            assertTrue(
                    !isWritten || type.format() == expected,
                    () -> message + " must say format = " + expected + ", not " + type.format());
        }
    }

    private static List<String> lines(int format) {
        return Stream.concat(
                        FEATURES.stream().flatMap(feature -> lines(feature, format)),
                        Stream.of(Setting.values()).map(setting -> "setting " + setting.key()))
                .toList();
    }

    private static Stream<String> lines(Feature<?> feature, int format) {
        String name = feature.name();
        return Stream.of(
                        Stream.of((name + " group " + feature.group()).strip()),
                        messages(feature, "command", feature.commands()),
                        messages(feature, "event", feature.events()),
                        tables(feature, format),
                        feature.rejections().stream()
                                .map(one -> "%s rejection %d %s %d"
                                        .formatted(name, one.number(), one.code(), one.status())),
                        feature.endpoints().stream()
                                .map(one ->
                                        "%s endpoint %d %s %s".formatted(name, one.number(), one.method(), one.path())))
                .flatMap(lines -> lines);
    }

    private static Stream<String> messages(Feature<?> feature, String kind, List<? extends MessageType<?>> types) {
        return types.stream().map(type -> line(feature, kind, type)).sorted();
    }

    private static String line(Feature<?> feature, String kind, MessageType<?> type) {
        return "%s %s 0x%04X v%d %s".formatted(feature.name(), kind, type.number(), type.version(), type.name())
                + FORMAT
                + type.format();
    }

    private static Stream<String> tables(Feature<?> feature, int format) {
        return feature.tables().stream()
                .map(table -> "%s table %s key %d words %d"
                        .formatted(feature.name(), table.name(), table.keyWords(), table.wordsIn(format)));
    }

    private static String withoutFormat(String line) {
        return line.replaceFirst(FORMAT + "\\d+$", "");
    }
}
