package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One hotel fills the memory of money. */
@Tag("hotel")
class FullHotelIT {
    private final LocalDate first = LocalDate.now(ZoneOffset.UTC).plusDays(2);

    @TempDir
    private Path data;

    @Test
    void theLargestHotelStopsGrowingWhileItsStaysItsNeighbourAndTheOperatorGoOn() throws Exception {
        try (RunningServer server =
                Launch.on(data).with("memory.tables=8000000").startReady()) {
            Client http = server.client();
            for (String hotel : List.of("grand", "inn")) {
                http.put("/v1/hotels/" + hotel, "{\"name\":\"Harbour\",\"currency\":\"USD\"}")
                        .expect(201);
                rates(http, hotel, 0, "120").expect(200);
            }
            String stay = draft(http, "grand")
                    .expect(201)
                    .json()
                    .path("reservation_id")
                    .asText();

            Got refusal = IntStream.range(1, 200)
                    .mapToObj(type -> rates(http, "grand", type, "120"))
                    .filter(got -> got.status() >= 300)
                    .findFirst()
                    .orElseThrow();

            String detail = refusal.expect(507).json().path("detail").asText();
            assertTrue(detail.contains("hotel \"grand\" cannot grow"), detail);
            draft(http, "grand").expect(507);
            draft(http, "inn").expect(201);
            rates(http, "grand", 0, "130").expect(200);
            http.post("/v1/reservations", "{\"reservation_id\":\"" + stay + "\",\"return_url\":\"http://127.0.0.1/\"}")
                    .expect(202);
            http.post("/v1/keys", "{\"name\":\"rescue\",\"grants\":[\"read\"]}").expect(201);
        }
    }

    private Got rates(Client http, String hotel, int type, String rate) {
        String path = "/v1/hotels/" + hotel;
        http.put(path + "/room-types/t" + type, "{\"name\":\"Room\",\"rooms\":10,\"guests\":2,\"rate\":\"90\"}");
        return http.post(
                path + "/inventory",
                "{\"changes\":[{\"room_type\":\"t%d\",\"from\":\"%s\",\"to\":\"%s\",\"rate\":\"%s\"}]}"
                        .formatted(type, first, first.plusYears(10), rate));
    }

    private Got draft(Client http, String hotel) {
        String body = """
    {"hotel_id":"%s","room_type":"t0","check_in":"%s","check_out":"%s","guest":{"name":"Ann"}}
    """.formatted(hotel, first, first.plusDays(1));
        return http.post("/v1/reservations/draft", body);
    }
}
