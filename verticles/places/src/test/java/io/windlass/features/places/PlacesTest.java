package io.windlass.features.places;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Seeds;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacesTest {
    private static final String BUSINESS = "/v1/businesses/{business_id}";
    private static final Pattern NEXT = Pattern.compile("\"next_cursor\":\"([^\"]*)\"");

    private final CalledFeature<?> places = new CalledFeature<>(new PlacesFeature());

    @Test
    void aBusinessIsAddedReplacedAndRemoved() {
        assertEquals(
                "CREATED {\"business_id\":\"cafe\",\"name\":\"Café\",\"category\":\"cafe\","
                        + "\"latitude\":48.2,\"longitude\":16.3,\"address\":null,\"hours\":null,"
                        + "\"time_zone\":null}",
                put("cafe", "48.2", "16.3", "cafe"));
        assertTrue(put("cafe", "48.2", "16.3", "cafe").startsWith("DONE "));
        assertTrue(put("cafe", "-33.8", "151.2", "cafe").startsWith("DONE "));
        assertTrue(call("GET").contains("\"latitude\":-33.8"));

        assertEquals("DONE {\"business_id\":\"cafe\",\"removed\":true}", call("DELETE"));

        assertEquals("business-not-found {}", call("DELETE"));
        assertEquals("business-not-found {}", call("GET"));
        assertEquals(List.of(), ids(nearby("-33.8", "151.2")));
    }

    @Test
    void aBusinessWithoutAnIdIsNotDoubledWhenItIsSentAgain() {
        Object[] fields = {"name", "Kiosk", "latitude", new BigDecimal("1.5"), "longitude", new BigDecimal("2.5")};
        String first = places.call("POST /v1/businesses", fields);
        String second = places.call("POST /v1/businesses", fields);

        assertTrue(first.startsWith("CREATED "));
        assertEquals(first.replace("CREATED", "DONE"), second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"geohash", "quadtree"})
    void theNearestComeFirstAndNobodyBeyondTheRadius(String index) {
        put("far", "48.25", "16.3", "cafe");
        put("near", "48.201", "16.3", "bar");
        put("here", "48.2", "16.3", "cafe");

        String found = nearby("48.2", "16.3", "index", index, "radius", "2000");

        assertTrue(found.startsWith("DONE {\"total\":2,"), found);
        assertEquals(List.of("here", "near"), ids(found));
        assertTrue(found.contains("\"distance_m\":111.2"), found);
        assertEquals(List.of("here"), ids(nearby("48.2", "16.3", "category", "CAFE", "limit", "1")));
    }

    @Test
    void pagesGoOnBehindTheLastBusinessWhateverHasCome() {
        for (String id : List.of("e", "a", "d", "b")) {
            put(id, "48.2", "16.3", "bar");
        }
        String first = nearby("48.2", "16.3", "limit", "2");
        assertEquals(List.of("a", "b"), ids(first));
        put("aa", "48.2", "16.3", "bar");
        put("c", "48.2", "16.3", "bar");

        Matcher next = NEXT.matcher(first);
        assertTrue(next.find());
        String second = nearby("48.2", "16.3", "limit", "3", "cursor", next.group(1));

        assertEquals(List.of("c", "d", "e"), ids(second));
        assertTrue(second.contains("\"next_cursor\":null"), second);
    }

    @Test
    void onlyOpenBusinessesAreFoundIfThatIsAsked() {
        // Requests of tests come at midnight on Thursday, 1 January 1970, UTC: 01:00 in France.
        put("bar", "48.2", "0", "bar", "hours", "Th 01:00-02:00");
        put("barn", "48.2", "0", "bar", "hours", "Th 01:00-02:00", "time_zone", "UTC");
        put("bazaar", "48.2", "0", "shop", "hours", "when the sun shines");
        put("bank", "48.2", "0", "bank", "hours", "Mo-Fr 09:00-15:00");
        put("bell", "48.2", "0", "bell");

        assertEquals(List.of("bar"), ids(nearby("48.2", "0", "open_now", "true")));
        assertEquals(List.of("bank", "bar", "barn", "bazaar", "bell"), ids(nearby("48.2", "0")));
    }

    @Test
    void hoursThatAreNotUnderstoodAreKeptAndSaidToBeUnknown() {
        String odd = put("a", "48.2", "0", "bar", "hours", "ask Pierre");
        String plain = put("b", "48.2", "0", "bar", "hours", Map.of("Thursday", "8:0-18:30"));
        put("c", "48.2", "0", "bar", "hours", List.of("Mo 09:00-12:00", "Th 00:30-01:30"));
        put("sea", "30", "-40", "bar", "hours", "00:00-12:00");

        assertTrue(odd.endsWith("Pierre\",\"time_zone\":null,\"hours_understood\":false}"), odd);
        assertTrue(plain.endsWith("\"hours_understood\":true}"), plain);
        assertEquals(
                List.of("unknown", "closed", "open", "unknown"),
                values("opening", within("-50,0,50,90", "with_opening", "true")));
    }

    @Test
    void aProfileIsStoredShownAndReplacedWithItsBusiness() {
        Object[] profile = {
            "categories",
            List.of("cafe", "Bar"),
            "phone",
            "+43 1 2",
            "website",
            "https://cafe.example",
            "metadata",
            Map.of("wifi", "yes")
        };
        String members = "\"categories\":[\"cafe\",\"Bar\"],\"phone\":\"+43 1 2\","
                + "\"website\":\"https://cafe.example\",\"metadata\":{\"wifi\":\"yes\"}";
        put("cafe", "48.2", "16.3", "cafe", profile);

        assertTrue(call("GET").contains(members), call("GET"));
        assertTrue(nearby("48.2", "16.3", "category", "bar").contains(members));

        put("cafe", "48.2", "16.3", "cafe");

        assertTrue(call("GET").endsWith("\"time_zone\":null}"), call("GET"));
        assertEquals(List.of(), ids(nearby("48.2", "16.3", "category", "bar")));
    }

    @Test
    void theFirstOfTheCategoriesIsTheMainOneUnlessThatIsNamed() {
        Object[] fields = {"name", "Inn", "latitude", 1L, "longitude", 1L};
        Object[] categories = {"categories", List.of("hotel", "bar")};

        String answer = places.call("POST /v1/businesses", with(categories, fields));

        assertEquals(List.of("hotel"), values("category", answer));
    }

    @Seeds(10)
    void filtersFindWhatALookAtEveryBusinessFinds(long seed) {
        Random random = new Random(seed);
        Map<String, List<String>> model = new TreeMap<>();
        for (int step = 0; step < 150; step++) {
            String id = "b" + random.nextInt(12);
            List<String> words =
                    random.ints(4, 0, 3).mapToObj(word -> "w" + word).toList();
            if (random.nextInt(5) == 0) {
                places.call("DELETE " + BUSINESS, "business_id", id);
                model.remove(id);
            } else {
                Object[] more = {"name", words.get(0), "categories", words.subList(2, 4)};
                boolean hasMore = random.nextInt(4) > 0;
                put(id, "1", "1", words.get(1), Arrays.copyOf(more, hasMore ? 4 : 2));
                model.put(id, words.subList(0, hasMore ? 4 : 2));
            }
            String name = "w" + random.nextInt(3);
            String category = "w" + random.nextInt(3);
            assertEquals(
                    model.keySet().stream()
                            .filter(one -> model.get(one).get(0).equals(name))
                            .filter(one -> model.get(one).lastIndexOf(category) > 0)
                            .toList(),
                    ids(nearby("1", "1", "name", name, "category", category)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cafe", "ONEIL", "o\u2019neil", "strasse caf", "ße"})
    void aPartOfTheNameFindsABusiness(String part) {
        put("a", "1", "1", "bar", "name", "O'Neil's Café, Hauptstraße");
        put("b", "1", "1", "bar", "name", "Kiosk");

        String found = nearby("1", "1", "name", part);

        assertTrue(found.startsWith("DONE {\"total\":1,"), found);
        assertEquals(List.of("a"), ids(found));
    }

    @ParameterizedTest
    @CsvSource({"Łódź, lodz", "Ærø, aero", "Bœuf, boeuf", "Đakovo, dak", "Ħamrun, ham", "Lodz, łódź"})
    void aLetterWithAStrokeOrALigatureIsFoundByItsPlainLetters(String name, String part) {
        put("a", "1", "1", "bar", "name", name);

        assertEquals(List.of("a"), ids(nearby("1", "1", "name", part)));
    }

    @Test
    void aSearchThroughMoreHoursThanOneRoundParsesIsComplete() {
        for (int i = 0; i < 200; i++) {
            String hours = "24/7 open \"" + "long ".repeat(80) + i + "\"";
            put("b" + i, "48.2", "16.3", "bar", "hours", hours);
        }

        String found = nearby("48.2", "16.3", "open_now", "true", "limit", "1");

        assertTrue(found.startsWith("DONE {\"total\":200,"), found);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "16,48,17,49       | wien",
                "16.3,48.2,16.3,48.2 | wien",
                "177,-20,-171,-10  | fiji samoa",
                "177,-20,189,-10   | fiji samoa",
                "-171,-20,177,-10  | ''",
                "-180,-90,180,90   | fiji samoa wien",
                "-4e2,-15,400,90   | samoa wien"
            })
    void aRectangleMayCrossTheAntimeridian(String bbox, String expected) {
        put("fiji", "-17.8", "178", "bar");
        put("samoa", "-13.8", "-171.8", "bar");
        put("wien", "48.2", "16.3", "bar");

        assertEquals(expected, String.join(" ", new TreeSet<>(ids(within(bbox)))));
    }

    @Test
    void theListHasEveryBusinessOnceFromPoleToPole() {
        List<String> all = new ArrayList<>();
        for (int latitude = -90; latitude <= 90; latitude += 2) {
            for (int longitude : List.of(-180, 16, 180)) {
                all.add(latitude + "/" + longitude);
                put(latitude + "/" + longitude, "" + latitude, "" + longitude, "bar");
            }
        }
        List<String> listed = new ArrayList<>();
        Object[] cursor = {};
        for (int page = 0; page < (all.size() + 1) / 2; page++) {
            String answer = places.call("GET /v1/businesses", with(cursor, "limit", "2"));
            listed.addAll(ids(answer));
            cursor = new Object[] {"cursor", String.join("", values("next_cursor", answer))};
        }

        assertEquals("", cursor[1]);
        assertEquals(all.stream().sorted().toList(), listed.stream().sorted().toList());
    }

    @Test
    void theNearestAreFoundHoweverFarTheyAre() {
        put("fiji", "-17.8", "178", "bar");
        put("samoa", "-13.8", "-171.8", "bar");

        String found = places.call("GET /v1/search/nearest", "latitude", "-17", "longitude", "-179", "k", "1");

        assertEquals(List.of("fiji"), ids(found));
    }

    @Test
    void severalPartitionsAnswerLikeOne() {
        CalledGroup<?> several = CalledGroup.of(new PlacesFeature(), 3);
        for (int i = 0; i < 40; i++) {
            BigDecimal latitude = new BigDecimal("48.2").add(BigDecimal.valueOf(i % 7, 3));
            Object[] business = {"business_id", "b" + i, "name", "Bar", "latitude", latitude, "longitude", 16L};
            places.call("PUT " + BUSINESS, business);
            several.call("PUT " + BUSINESS, business);
        }
        Object[] search = {"latitude", "48.2", "longitude", "16", "limit", "15"};

        String alone = places.call("GET /v1/search/nearby", search);

        assertEquals(15, ids(alone).size());
        assertEquals(alone, JsonText.of(several.call("GET /v1/search/nearby", search)));
    }

    @Test
    void anExplanationTellsTheCells() {
        put("here", "48.2", "16.3", "cafe");

        String geohash = nearby("48.2", "16.3", "explain", "true", "index", "geohash");

        assertTrue(geohash.contains("\"explain\":{\"index\":\"geohash\""), geohash);
        assertTrue(geohash.contains("\"geohash\":\"u2e"), geohash);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-5.0E-4", "-5e-04", "-.0005", "-0.00050000000000000001041", "-0.0005e 0"})
    void numbersInAQueryAreReadAsProgramsPrintThem(String longitude) {
        put("clock", "51.4779", "-0.0005", "sight");

        assertEquals(List.of("clock"), ids(nearby("51.4779", longitude, "radius", "1.0E+0")));
    }

    @Test
    void whatIsWrongIsNamed() {
        assertEquals("invalid-field radius", nearby("1", "1", "radius", "20001"));
        assertEquals("invalid-field cursor", nearby("1", "1", "cursor", "x"));
        assertEquals("invalid-field latitude", nearby("91", "1"));
        assertEquals("invalid-field latitude", nearby("1e-999999999", "1"));
        assertEquals("invalid-field latitude", nearby("NaN", "1"));
        assertEquals("invalid-field hours", put("a", "1", "1", "bar", "hours", 9L));
        assertEquals("invalid-field time_zone", put("a", "1", "1", "bar", "time_zone", "Mars"));
        assertEquals("invalid-field website", put("a", "1", "1", "bar", "website", "javascript:x"));
        assertEquals(
                "invalid-field categories/1", put("a", "1", "1", "bar", "categories", List.of("a", "b".repeat(65))));
        for (String bbox : List.of("1,2,3", "1,4,3,2", "1,2,3,91", "1,2,3,x", "1,2,3,4,")) {
            assertEquals("invalid-field bbox", within(bbox));
        }
    }

    private String put(String id, String latitude, String longitude, String kind, Object... more) {
        return places.call(
                "PUT " + BUSINESS,
                with(
                        more,
                        "business_id",
                        id,
                        "name",
                        "Café",
                        "category",
                        kind,
                        "latitude",
                        new BigDecimal(latitude),
                        "longitude",
                        new BigDecimal(longitude)));
    }

    private String nearby(String latitude, String longitude, Object... more) {
        return places.call("GET /v1/search/nearby", with(more, "latitude", latitude, "longitude", longitude));
    }

    private String within(String bbox, Object... more) {
        return places.call("GET /v1/search/within", with(more, "bbox", bbox));
    }

    private static List<String> values(String member, String answer) {
        return Pattern.compile("\"" + member + "\":\"([^\"]*)\"")
                .matcher(answer)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private String call(String method) {
        return places.call(method + " " + BUSINESS, "business_id", "cafe");
    }

    private static Object[] with(Object[] more, Object... fields) {
        List<Object> all = new ArrayList<>(List.of(fields));
        all.addAll(List.of(more));
        return all.toArray();
    }

    private static List<String> ids(String answer) {
        return values("business_id", answer);
    }
}
