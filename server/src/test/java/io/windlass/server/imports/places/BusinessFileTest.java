package io.windlass.server.imports.places;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the same two businesses in the formats that people and programs produce. */
class BusinessFileTest {
    private static final List<String> BOTH = List.of("Café Central cafe 48.21 16.365", "Bar, Bär bar -33.8 151.2");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource("forms")
    void theSameBusinessesAreReadInEveryForm(String text) throws IOException {
        assertEquals(BOTH, read(text, StandardCharsets.UTF_8));
        assertEquals(BOTH, read(text.replace("\n", "\r\n"), StandardCharsets.UTF_16LE));
    }

    private static Stream<String> forms() {
        return Stream.of("""
                name,category,latitude,longitude
                Café Central,cafe,48.21,16.365
                "Bar, Bär",bar,-33.8,151.2
                """, """
                \uFEFFLng;Lat;Title;Type;Phone
                16,365;48,21;Café Central;cafe;1
                151,2;-33,8;Bar, Bär;bar;

                """, """
                sep=;
                Places;of 2027

                "Name";"Category";"Latitude";"Longitude"
                Café Central;cafe;48.21;16.365
                Bar, Bär;bar;\u221233,8;151,2
                """, """
                {"name":"Café Central","category":"cafe","lat":48.21,"lon":16.365}
                {"name":"Bar, Bär","category":"bar","lat":"-33.8","lon":"151.2"}
                """, """
                [{"name":"Café Central","category":"cafe","lat":48.21,"lon":16.365},
                 {"name":"Bar, Bär","category":"bar","lat":-33.8,"lon":151.2}]
                """, """
                {"type":"FeatureCollection",
                 "features":[
                  {"type":"Feature","properties":{"name":"Café Central","amenity":"cafe"},
                   "geometry":{"type":"Point","coordinates":[16.365,48.21]}},
                  {"type":"Feature","properties":{"name":"Bar, Bär","amenity":"bar"},
                   "geometry":{"type":"Polygon",
                    "coordinates":[[[151.1,-33.7],[151.3,-33.7],[151.3,-33.9],[151.1,-33.7]]]}}]}
                """);
    }

    @ParameterizedTest
    @MethodSource("exports")
    void anExportIsReadAsItIs(String text, String id, String hours) throws IOException {
        JsonObject business = items(text).get(0).business();

        assertEquals(id, business.getString("business_id"));
        assertEquals("Inn bar 48.2 16.3", words(items(text).get(0)));
        assertEquals("Gasse 14, 1010 Wien", business.getString("address"));
        assertEquals(
                List.of("bar", "pizza"), business.getJsonArray("categories").getList());
        assertEquals("+43 1", business.getString("phone"));
        assertEquals("http://inn.example", business.getString("website"));
        assertEquals(hours, business.getString("hours", ""));
    }

    private static Stream<Arguments> exports() {
        String tags = """
                "name":"Inn","amenity":"bar","cuisine":"pizza","ref":"12","type":"multipolygon",
                "addr:street":"Gasse","addr:housenumber":"14","addr:postcode":"1010",
                "addr:city":"Wien","contact:phone":"+43 1","website":"inn.example",
                "opening_hours":"24/7"
                """;
        String point = "\"geometry\":{\"type\":\"Point\",\"coordinates\":[16.3,48.2]}";
        StringBuilder xmlTags = new StringBuilder();
        new JsonObject("{" + tags + "}")
                .forEach(tag -> xmlTags.append("<tag k='%s' v='%s'/>".formatted(tag.getKey(), tag.getValue())));
        return Stream.of(
                Arguments.of(
                        "{\"type\":\"Feature\",\"id\":\"way/7\",%s,\"properties\":{%s}}".formatted(point, tags),
                        "way/7",
                        "24/7"),
                Arguments.of("""
                        {"version":0.6,"elements":[
                         {"type":"way","id":7,"center":{"lat":48.2,"lon":16.3},"tags":{%s}}]}
                        """.formatted(tags), "way/7", "24/7"),
                Arguments.of("""
                        <?xml version="1.0"?><osm version="0.6">
                        <node id="7" lat="48.2" lon="16.3"><tag k="name" v="Crossing"/></node>
                        <way id="7"><nd ref="7"/>%s</way></osm>
                        """.formatted(xmlTags), "way/7", "24/7"),
                Arguments.of("""
                        {"type":"Feature",%s,"properties":{
                         "id":"08f","names":{"primary":"Inn","common":null},"type":"place",
                         "categories":{"primary":"bar","alternate":["pizza"]},"phones":["+43 1"],
                         "websites":["http://inn.example"],"operating_status":"permanently_closed",
                         "addresses":[{"freeform":"Gasse 14","locality":"Wien","postcode":"1010"}]}}
                        """.formatted(point), "08f", "closed"));
    }

    @ParameterizedTest
    @MethodSource("reviews")
    void theFileOfAReviewSiteIsReadAsItIs(String text, String hours) throws IOException {
        JsonObject business = items(text).get(0).business();

        assertEquals("y1", business.getString("business_id"));
        assertEquals("Inn bar 48.2 16.3", words(items(text).get(0)));
        assertEquals("14 Lane, 1010 Wien", business.getString("address"));
        assertEquals(
                List.of("bar", "pizza"), business.getJsonArray("categories").getList());
        assertEquals(JsonObject.of("rating", "4.5"), business.getJsonObject("metadata"));
        assertEquals(hours, business.getString("hours"));
    }

    private static Stream<Arguments> reviews() {
        return Stream.of(
                Arguments.of("""
                        {"business_id":"y1","name":"Inn","address":"14 Lane","city":"Wien",
                         "postal_code":"1010","latitude":48.2,"longitude":16.3,"stars":4.5,
                         "is_open":1,"categories":"bar, pizza","hours":{"Monday":"8:0-18:30"}}
                        """, "Monday 8:0-18:30"),
                Arguments.of("""
                        {"businesses":[{"id":"y1","name":"Inn","rating":4.5,"is_closed":false,
                         "categories":[{"alias":"b","title":"bar"},{"alias":"p","title":"pizza"}],
                         "coordinates":{"latitude":48.2,"longitude":16.3},
                         "location":{"address1":"14 Lane","city":"Wien","zip_code":"1010"},
                         "hours":[{"open":[{"day":0,"start":"1100","end":"1400"},
                                           {"day":0,"start":"1730","end":"0100"}]}]}]}
                        """, "Mo 11:00-14:00, Mo 17:30-01:00"),
                Arguments.of("""
                        {"places":[{"name":"places/y1","id":"y1","displayName":{"text":"Inn"},
                         "types":["bar","pizza"],"location":{"latitude":48.2,"longitude":16.3},
                         "formattedAddress":"14 Lane, 1010 Wien","rating":4.5,
                         "regularOpeningHours":{"weekdayDescriptions":["Monday: Closed","Tu 9-17"]}
                        }]}
                        """, "Monday: Closed; Tu 9-17"));
    }

    @Test
    void aDetailThatDoesNotFitIsNamedAndDoesNotCostTheBusiness() throws IOException {
        Item item =
                items("name,lat,lon,url,hours\na,1,2,n/a," + "x".repeat(501)).get(0);

        assertEquals(Set.of("name", "latitude", "longitude"), item.business().fieldNames());
        assertEquals(Set.of("hours", "website"), item.leftOut().keySet());
    }

    @Test
    void noRowOverwritesAnotherOne() throws IOException {
        String rows = """
                id,name,lat,lon,type,street,housenumber
                7,a,1,2,,,
                7,b,1,2,,,
                7,a,1,2,,,
                ,c,1,2,bar,Lane,1
                ,c,1.0,2,cafe,Lane,1
                ,c,1,2,cafe,Lane,2
                """;
        Repeats repeats = new Repeats();

        assertEquals(
                List.of(
                        "a  1 2",
                        "line 3: shares the id 7 with line 2: give each an id of its own",
                        "line 4: the same as line 2",
                        "c bar 1 2",
                        "line 6: shares name, coordinates and address with line 5: give each an id" + " of its own",
                        "c cafe 1 2"),
                items(rows).stream()
                        .map(repeats::checked)
                        .map(BusinessFileTest::words)
                        .toList());
    }

    @Test
    void anElementOfOpenStreetMapWithoutANameIsSkipped() throws IOException {
        Item bench = items("@id\t@type\t@lat\t@lon\tname\n7\tnode\t1\t2\t\n").get(0);

        assertEquals(bench.skipped("no name"), bench);
        assertEquals(
                "line 2: name is required",
                words(items("id,name,lat,lon\na1,,1,2\n").get(0)));
    }

    @Test
    void theTableOfANodeKeepsItsCategoriesAndLosesTheGuardsAgainstFormulas() throws IOException {
        String table = """
                business_id,name,category,latitude,longitude,categories
                a,'@Home,cafe,1,2,"{""categories"":[""cafe"",""bar""]}"
                b,'t Hoekje,cafe,1,2,
                """;

        List<Item> items = items(table);

        assertEquals(
                "[\"cafe\",\"bar\"]", String.valueOf(items.get(0).business().getValue("categories")));
        assertEquals("@Home", items.get(0).business().getString("name"));
        assertEquals("'t Hoekje", items.get(1).business().getString("name"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"['bar', \"\"kids' menu\"\"]", "[bar, kids' menu]", "{bar,\"\"kids' menu\"\"}"})
    void aListInACellLosesItsBracketsAndQuotes(String cell) throws IOException {
        JsonObject business = items("name,lat,lon,categories\nInn,1,2,\"" + cell + "\"\n")
                .get(0)
                .business();

        assertEquals(
                List.of("bar", "kids' menu"),
                business.getJsonArray("categories").getList());
    }

    private List<Item> items(String text) throws IOException {
        List<Item> items = new ArrayList<>();
        new BusinessFile(
                        Files.writeString(directory.resolve("export"), text), Optional.empty(), new ColumnMap(Map.of()))
                .read(items::add);
        return items;
    }

    @Test
    void oneFeatureMayStandByItself() throws IOException {
        String feature = """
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
        UnclearFileException refusal = assertThrows(UnclearFileException.class, () -> read(text, codePage));
        assertTrue(refusal.getMessage().contains("--encoding windows-1252"), refusal::getMessage);
        List<String> read = new ArrayList<>();
        new BusinessFile(directory.resolve("businesses"), Optional.of(codePage), new ColumnMap(Map.of()))
                .read(item -> read.add(words(item)));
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
                assertThrows(UnclearFileException.class, () -> read("name,street\na,b\n", StandardCharsets.UTF_8));
        assertTrue(refusal.getMessage().startsWith("line 1: no column latitude"), refusal::getMessage);
    }

    private List<String> read(String text, Charset charset) throws IOException {
        Path file = Files.writeString(directory.resolve("businesses"), text, charset);
        List<String> read = new ArrayList<>();
        new BusinessFile(file, Optional.empty(), new ColumnMap(Map.of())).read(item -> read.add(words(item)));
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
