package io.windlass.features.places;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlacesTest {
    private static final String BUSINESS = "/v1/businesses/{business_id}";
    private static final Pattern ID = Pattern.compile("\"business_id\":\"([^\"]*)\"");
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
        Object[] fields = {
            "name", "Kiosk", "latitude", new BigDecimal("1.5"), "longitude", new BigDecimal("2.5")
        };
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
        assertEquals(
                List.of("here"), ids(nearby("48.2", "16.3", "category", "CAFE", "limit", "1")));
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
    void theNearestAreFoundHoweverFarTheyAre() {
        put("fiji", "-17.8", "178", "bar");
        put("samoa", "-13.8", "-171.8", "bar");

        String found =
                places.call(
                        "GET /v1/search/nearest", "latitude", "-17", "longitude", "-179", "k", "1");

        assertEquals(List.of("fiji"), ids(found));
    }

    @Test
    void severalPartitionsAnswerLikeOne() {
        CalledGroup<?> several = CalledGroup.of(new PlacesFeature(), 3);
        for (int i = 0; i < 40; i++) {
            BigDecimal latitude = new BigDecimal("48.2").add(BigDecimal.valueOf(i % 7, 3));
            Object[] business = {
                "business_id", "b" + i, "name", "Bar", "latitude", latitude, "longitude", 16L
            };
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
    @ValueSource(
            strings = {"-5.0E-4", "-5e-04", "-.0005", "-0.00050000000000000001041", "-0.0005e 0"})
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
        return places.call(
                "GET /v1/search/nearby", with(more, "latitude", latitude, "longitude", longitude));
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
        return ID.matcher(answer).results().map(found -> found.group(1)).toList();
    }
}
