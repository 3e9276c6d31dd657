package io.windlass.server.imports.places;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the same two businesses in the formats that people and programs produce. */
class BusinessFileTest {
    private static final List<String> BOTH =
            List.of("Café Central cafe 48.21 16.365", "Bar, Bär bar -33.8 151.2");

    @TempDir private Path directory;

    @ParameterizedTest
    @MethodSource("forms")
    void theSameBusinessesAreReadInEveryForm(String text) throws IOException {
        assertEquals(BOTH, read(text, StandardCharsets.UTF_8));
        assertEquals(BOTH, read(text.replace("\n", "\r\n"), StandardCharsets.UTF_16LE));
    }

    private static Stream<String> forms() {
        return Stream.of(
                """
                name,category,latitude,longitude
                Café Central,cafe,48.21,16.365
                "Bar, Bär",bar,-33.8,151.2
                """,
                """
                \uFEFFLng;Lat;Title;Type;Phone
                16,365;48,21;Café Central;cafe;1
                151,2;-33,8;Bar, Bär;bar;

                """,
                """
                sep=;
                Places;of 2027

                "Name";"Category";"Latitude";"Longitude"
                Café Central;cafe;48.21;16.365
                Bar, Bär;bar;\u221233,8;151,2
                """,
                """
                {"name":"Café Central","category":"cafe","lat":48.21,"lon":16.365}
                {"name":"Bar, Bär","category":"bar","lat":"-33.8","lon":"151.2"}
                """,
                """
                [{"name":"Café Central","category":"cafe","lat":48.21,"lon":16.365},
                 {"name":"Bar, Bär","category":"bar","lat":-33.8,"lon":151.2}]
                """,
                """
                {"type":"FeatureCollection",
                 "features":[
                  {"type":"Feature","properties":{"name":"Café Central","amenity":"cafe"},
                   "geometry":{"type":"Point","coordinates":[16.365,48.21]}},
                  {"type":"Feature","properties":{"name":"Bar, Bär","amenity":"bar"},
                   "geometry":{"type":"Polygon",
                    "coordinates":[[[151.1,-33.7],[151.3,-33.7],[151.3,-33.9],[151.1,-33.7]]]}}]}
                """);
    }

    @Test
    void oneFeatureMayStandByItself() throws IOException {
        String feature =
                """
                {
                 "type":"Feature","properties":{"name":"Ferry"},
                 "geometry":{"type":"MultiPoint","coordinates":[[179.5,-17],[-179.75,-16]]}}
                """;
        // Both points are near the antimeridian, and so is the middle.
        assertEquals(List.of("Ferry  -16.5 179.875"), read(feature, StandardCharsets.UTF_8));
    }

    @Test
    void aCodePageIsReadWhenItIsNamed() throws IOException {
        Charset codePage = Charset.forName("windows-1252");
        String text = "name,lat,lon\nCafé,1,2\n";
        UnclearFileException refusal =
                assertThrows(UnclearFileException.class, () -> read(text, codePage));
        assertTrue(refusal.getMessage().contains("--encoding windows-1252"), refusal::getMessage);
        List<String> read = new ArrayList<>();
        BusinessFile.read(
                directory.resolve("businesses"),
                Optional.of(codePage),
                item -> read.add(words(item)));
        assertEquals(List.of("Café  1 2"), read);
    }

    @Test
    void aBadLineIsNamedAndTheOthersAreRead() throws IOException {
        assertEquals(
                List.of("a  1 2", "line 3: the quotes do not match", "c  3 4"),
                read("name,lat,lon\na,1,2\n\"b,1,2\nc,3,4\n", StandardCharsets.UTF_8));
        assertEquals(
                List.of("a  1 2", "line 2: no JSON object"),
                read("{\"name\":\"a\",\"lat\":1,\"lon\":2}\n{\"name\n", StandardCharsets.UTF_8));
    }

    @Test
    void aFileWithoutPlacesIsRefusedWithWhatIsMissing() {
        UnclearFileException refusal =
                assertThrows(
                        UnclearFileException.class,
                        () -> read("name,street\na,b\n", StandardCharsets.UTF_8));
        assertTrue(
                refusal.getMessage().startsWith("line 1: no column latitude"), refusal::getMessage);
    }

    private List<String> read(String text, Charset charset) throws IOException {
        Path file = Files.writeString(directory.resolve("businesses"), text, charset);
        List<String> read = new ArrayList<>();
        BusinessFile.read(file, Optional.empty(), item -> read.add(words(item)));
        return read;
    }

    private static String words(Item item) {
        return item.isRead()
                ? String.join(
                        " ",
                        item.business().getString("name"),
                        item.business().getString("category", ""),
                        item.business().getValue("latitude").toString(),
                        item.business().getValue("longitude").toString())
                : item.where() + ": " + item.trouble();
    }
}
