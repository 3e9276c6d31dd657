package io.windlass.kernel.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Endpoint.Method;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordRequestTest {
    private static final String PATH = "/v1/places/{place_id}/near";
    private static final Search SEARCH = new Search(
            7,
            "p-1",
            -1_225_000_000L,
            LocalDate.of(2027, 3, 1),
            1_785_585_600_000_000_005L,
            20,
            Optional.empty(),
            List.of());

    /** An id that several records share. */
    @Property(value = "The place.", example = "p-1")
    @Retention(RetentionPolicy.RUNTIME)
    @interface PlaceId {}

    record Search(
            @Tenant int tenant,
            @PartitionKey @PlaceId String placeId,

            @Property(value = "Degrees east.", example = "-122.5", places = 7, min = -180, max = 180, rounded = true)
            long longitude,

            @Property(value = "The day.", example = "2027-03-01")
            LocalDate day,

            @Property(value = "When it began.", example = "2026-08-01T12:00:00Z")
            long beganAtNanos,

            @Property(value = "How many.", example = "5", max = 100, defaultValue = "20")
            int limit,

            @Property(value = "Open ones only.", omitted = true)
            Optional<Boolean> open,

            @Property(value = "Words.", example = "bar", max = 2, defaultValue = "[]")
            List<String> tags)
            implements RecordDocument {}

    record Unasked(@PlaceId String placeId, long secret) {}

    @Test
    void aQueryHoldsNumbersDatesAndTimesAsTexts() {
        assertEquals(Read.good(SEARCH), read(Method.GET, usual("-122.5", Map.of())));
        assertEquals(
                Read.good(Optional.of(true)),
                read(Method.DELETE, usual("-122.5", Map.of("open", "true"))).then(search -> Read.good(search.open())));
    }

    @Test
    void aBodyHoldsThemAsJson() {
        assertEquals(Read.good(SEARCH), read(Method.POST, usual(new BigDecimal("-122.50000004"), Map.of())));
        assertEquals(
                Read.good(SEARCH), read(Method.POST, usual(new BigDecimal("-122.5"), Map.of("open", FieldType.NULL))));
        assertEquals(
                Read.good(List.of("a", "b")),
                read(Method.POST, usual(1L, Map.of("tags", List.of("a", "b"))))
                        .then(search -> Read.good(search.tags())));
    }

    @Test
    void whatIsBeyondTheLimitsIsRefused() {
        assertEquals("longitude", wrong(usual(181L, Map.of())));
        assertEquals("longitude", wrong(usual("1", Map.of())));
        assertEquals("limit", wrong(usual(1L, Map.of("limit", 101L))));
        assertEquals("day", wrong(usual(1L, Map.of("day", "2027-02-30"))));
        assertEquals("began_at", wrong(usual(1L, Map.of("began_at", "2026-08-01T12:00:00"))));
        assertEquals("began_at", wrong(usual(1L, Map.of("began_at", "1969-01-01T00:00:00Z"))));
        assertEquals("tags", wrong(usual(1L, Map.of("tags", List.of("a", "b", "c")))));
        assertEquals("tags/1", wrong(usual(1L, Map.of("tags", List.of("a", "")))));
    }

    @Test
    void anAnswerHasThePropertiesOnly() {
        assertEquals(
                "{\"place_id\":\"p-1\",\"longitude\":-122.5,\"day\":\"2027-03-01\","
                        + "\"began_at\":\"2026-08-01T12:00:00.000000005Z\",\"limit\":20,"
                        + "\"tags\":[]}",
                JsonText.of(SEARCH));
    }

    @Test
    void thePartitionKeyChoosesThePartition() {
        RecordRequest<Search> request = RecordRequest.of(Search.class, Method.GET, PATH);

        assertEquals(Route.of(7, "p-1"), request.route(SEARCH, 7));
        assertEquals(Field.Place.PATH, request.fields().get(0).place());
        assertEquals(Field.Place.QUERY, request.fields().get(1).place());
    }

    @Test
    void aRequestThatCannotBeMadeFailsByName() {
        Invariant hidden = assertThrows(Invariant.class, () -> RecordRequest.of(Unasked.class, Method.GET, PATH));
        Invariant path = assertThrows(Invariant.class, () -> RecordRequest.of(Search.class, Method.GET, "/v1/{place}"));

        assertEquals("Unasked.secret has neither @Property nor @Tenant, so no request has it", hidden.getMessage());
        assertEquals("the path /v1/{place} names more than Search has", path.getMessage());
    }

    private static Read<Search> read(Method method, Map<String, Object> raw) {
        RecordRequest<Search> search = RecordRequest.of(Search.class, method, PATH);
        Read<Request> request = ReadRequest.read(7, () -> 0, search.fields(), raw);
        return request.then(good -> Read.good(search.read(good)));
    }

    private static String wrong(Map<String, Object> raw) {
        return ((Read.Bad<Search>) read(Method.POST, raw)).why().field();
    }

    private static Map<String, Object> usual(Object longitude, Map<String, Object> others) {
        Map<String, Object> raw = new HashMap<>();
        raw.put("place_id", "p-1");
        raw.put("longitude", longitude);
        raw.put("day", "2027-03-01");
        raw.put("began_at", "2026-08-01T14:00:00.000000005+02:00");
        raw.putAll(others);
        return raw;
    }

    record Sought(
            @Property(example = "ann", code = "invalid-id", missingCode = "missing-id", sought = true)
            String id,

            @Property(example = "ann") String other) {}

    @Test
    void aPropertyMayBeSoughtAndHaveACodeForItsAbsence() {
        List<Field<?>> fields = RecordRequest.of(Sought.class, Endpoint.Method.GET, "/v1/guests")
                .fields();

        assertEquals("missing-id", fields.get(0).missing().orElseThrow().code());
        assertEquals("invalid-id", ((Read.Bad<?>) fields.get(0).read("")).why().code());
        assertEquals(Read.good(""), fields.get(0).sought(""));
        assertEquals(fields.get(1).read(""), fields.get(1).sought(""));
    }
}
