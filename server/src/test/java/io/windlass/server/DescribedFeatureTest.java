package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.BinaryClient;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.record.rooms.RoomsFeature;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every protocol serves a feature of described records. */
class DescribedFeatureTest {
    private static final int SHOW_ROOM = 9_002;
    private static final int CANCEL = 9_006;
    private static final String HOTEL = "/v1/hotels/harbour";
    private static final String RESERVATIONS = HOTEL + "/reservations";

    @TempDir
    private static Path directory;

    private static LocalNode node;
    private static Client http;

    @BeforeAll
    static void start() throws IOException {
        node = new LocalNode(
                Launch.on(directory),
                (sets, friends, payments, paysUnowned) -> Stream.<Feature<?>>concat(
                                Features.with(sets, friends, payments, paysUnowned).stream(),
                                Stream.of(new RoomsFeature()))
                        .toList(),
                UnaryOperator.identity());
        http = node.client();
        http.put(HOTEL + "/rooms/double", "{\"count\":9,\"price\":120.50}").expect(200);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void httpReservesAndCancels() {
        http.post(RESERVATIONS, reservation("r-1"))
                .expect(201)
                .has("/total", "241")
                .has("/guest/name", "Ann")
                .has("/status", "held");
        assertTrue(http.post(RESERVATIONS, reservation("r-1")).expect(201).isReplay());

        delete("r-1").expect(200).has("/status", "cancelled");

        http.get(RESERVATIONS + "/r-1").expect(200).has("/status", "cancelled");
        delete("r-2").problem(404, "reservation-not-found", "not-executed", "never");
        http.post(RESERVATIONS, reservation("r-2").replace("Ann", ""))
                .expect(400)
                .has("/errors/0/pointer", "/guest/name");
    }

    @Test
    void aBatchReservesEach() {
        String batch = "{\"reservations\":["
                + reservation("b-1")
                + ","
                + reservation("b-2").replace("double", "single")
                + "]}";

        http.post(RESERVATIONS + "/batch", batch)
                .expect(200)
                .has("/results/0/status", "SUCCEEDED")
                .has("/results/1/code", "room-not-found");
    }

    @Test
    void theBinaryPortCallsByNumber() throws IOException {
        http.post(RESERVATIONS, reservation("n-1")).expect(201);
        int port = Integer.parseInt(http.get("/v1/info").expect(200).at("/binary_port"));
        try (BinaryClient client = new BinaryClient(port)) {
            client.hello("").expect(BinaryClient.HELLO_REPLY);

            String room = "{\"hotel_id\":\"harbour\",\"room_type\":\"double\"}";
            assertTrue(body(client.call(SHOW_ROOM, room)).contains("\"price\":120.5,"));
            String reservation = "{\"hotel_id\":\"harbour\",\"reservation_id\":\"n-1\"}";
            assertTrue(body(client.call(CANCEL, reservation)).contains("\"cancelled\""));
        }
    }

    @Test
    void aWebSocketCancels() {
        http.post(RESERVATIONS, reservation("w-1")).expect(201);
        CompletableFuture<String> answer = new CompletableFuture<>();
        URI stream = URI.create(http.base().toString().replace("http:", "ws:") + "/v1/stream");
        WebSocket socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(stream, new Listener(answer))
                .join();

        String cancel = "{\"op\":\"submit\",\"id\":\"1\",\"endpoint\":\"DELETE %s/w-1\"}".formatted(RESERVATIONS);
        socket.sendText(cancel, true).join();

        assertTrue(answer.join().contains("\"status\":\"cancelled\""));
        socket.abort();
    }

    @Test
    void theDescriptionHasWhatTheRecordsSay() {
        JsonNode document = http.get("/openapi.json").expect(200).json();
        JsonNode paths = document.at("/paths");
        JsonNode reserve = paths.path("/v1/hotels/{hotel_id}/reservations").path("post");
        JsonNode schema = document.at(reserve.at("/requestBody/content/application~1json/schema/$ref")
                .asText()
                .substring(1));
        JsonNode cancel = paths.path("/v1/hotels/{hotel_id}/reservations/{reservation_id}")
                .path("delete");

        assertEquals(30, schema.at("/properties/nights/maximum").asInt());
        assertEquals(
                "How many nights.", schema.at("/properties/nights/description").asText());
        assertEquals("date", schema.at("/properties/first_night/format").asText());
        assertEquals("name", schema.at("/properties/guest/required/0").asText());
        assertEquals(
                "Ann Lee",
                reserve.at("/requestBody/content/application~1json/example/guest/name")
                        .asText());
        assertTrue(cancel.at("/requestBody").isMissingNode());
        assertEquals(
                "held",
                cancel.at("/responses/200/content/application~1json/example/status")
                        .asText());
    }

    private static Got delete(String id) {
        return http.send("DELETE", RESERVATIONS + "/" + id, "application/json", "");
    }

    private static String reservation(String id) {
        return "{\"reservation_id\":\""
                + id
                + "\",\"room_type\":\"double\",\"first_night\":\"2027-03-01\",\"nights\":2,"
                + "\"guest\":{\"name\":\"Ann\"}}";
    }

    private static String body(BinaryClient.Frame frame) {
        return StandardCharsets.UTF_8
                .decode(frame.expect(BinaryClient.CALL_REPLY).payload())
                .toString();
    }

    private record Listener(CompletableFuture<String> answer) implements WebSocket.Listener {
        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
            answer.complete(text.toString());
            return null;
        }
    }
}
