package io.windlass.kernel.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.contract.CalledFeature;
import io.windlass.kernel.record.rooms.RoomsFeature;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests and answers of a feature built from annotated records. */
class RoomsTest {
    private static final String ROOM = "/v1/hotels/{hotel_id}/rooms/{room_type}";
    private static final String RESERVATIONS = "/v1/hotels/{hotel_id}/reservations";
    private static final String RESERVATION = RESERVATIONS + "/{reservation_id}";
    private static final String HELD = "{\"hotel_id\":\"h\",\"reservation_id\":\"r-1\",\"room_type\":\"double\","
            + "\"first_night\":\"2027-03-01\",\"nights\":2,"
            + "\"guest\":{\"name\":\"Ann\",\"email\":null},"
            + "\"total\":241,\"status\":";

    private final CalledFeature<?> hotel = new CalledFeature<>(new RoomsFeature());

    @BeforeEach
    void oneRoom() {
        assertEquals(
                "DONE {\"hotel_id\":\"h\",\"room_type\":\"double\",\"count\":1,\"price\":120.5," + "\"note\":null}",
                put("count", 1L, "price", new BigDecimal("120.50")));
    }

    @Test
    void aReservationTakesTheRoomUntilItIsCancelled() {
        assertEquals("CREATED " + HELD + "\"held\"", upToStatus(reserve("r-1")));
        assertEquals("sold-out {}", reserve("r-2"));

        assertEquals("DONE " + HELD + "\"cancelled\"", upToStatus(call("DELETE", "r-1")));

        assertEquals("reservation-ended {}", call("DELETE", "r-1"));
        assertEquals("CREATED", reserve("r-2").split(" ", -1)[0]);
    }

    @Test
    void aReservationSentAgainGetsItsFirstAnswer() {
        String first = reserve("r-1");
        call("DELETE", "r-1");

        assertEquals(first, reserve("r-1"));
        assertEquals(
                "reservation-exists-different {\"differs\":[\"nights\",\"hold_days\"]," + "\"position\":\"1:2\"}",
                reserve("r-1", "hold_days", 5L, "nights", 1L));
    }

    @Test
    void aReservationEndsWhenItsTimeIsOver() {
        reserve("r-1");
        hotel.pass(Duration.ofHours(71));
        assertEquals("DONE " + HELD + "\"held\"", upToStatus(call("GET", "r-1")));

        hotel.pass(Duration.ofHours(1));

        assertEquals("DONE " + HELD + "\"expired\"", upToStatus(call("GET", "r-1")));
    }

    @Test
    void whatIsWrongIsNamedWhereItStands() {
        assertEquals("invalid-field count", put("count", 10_001L, "price", 1L));
        assertEquals("invalid-field price", put("count", 1L, "price", new BigDecimal("0.001")));
        assertEquals("invalid-field price", put("count", 1L));
        assertEquals("invalid-field guest/name", reserve("r-1", "guest", Map.of()));
        assertEquals("unknown-field guest/nam", reserve("r-1", "guest", Map.of("name", "Ann", "nam", "x")));
    }

    private String put(Object... fields) {
        return hotel.call("PUT " + ROOM, with(fields, "hotel_id", "h", "room_type", "double"));
    }

    private String reserve(String id, Object... fields) {
        return hotel.call(
                "POST " + RESERVATIONS,
                with(
                        fields,
                        "hotel_id",
                        "h",
                        "reservation_id",
                        id,
                        "room_type",
                        "double",
                        "first_night",
                        "2027-03-01",
                        "nights",
                        2L,
                        "guest",
                        Map.of("name", "Ann")));
    }

    private String call(String method, String id) {
        return hotel.call(method + " " + RESERVATION, "hotel_id", "h", "reservation_id", id);
    }

    private static String upToStatus(String answer) {
        return answer.substring(0, answer.indexOf(",\"expires_at\""));
    }

    /** The default fields, followed by {@code others}, which may override them. */
    private static Object[] with(Object[] others, Object... usual) {
        Object[] all = new Object[usual.length + others.length];
        System.arraycopy(usual, 0, all, 0, usual.length);
        System.arraycopy(others, 0, all, usual.length, others.length);
        return all;
    }
}
