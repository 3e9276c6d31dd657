package io.windlass.server.chaos;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The requests of a neighbour who floods every system but the wallet.
 *
 * @param redisPort the node's port for the Redis protocol
 */
record Floods(Client http, int redisPort) {
    private static final int ITEMS = 500;
    private static final String JSON = "application/json";

    /** The floods in turn. Each of them creates what it needs. */
    List<Flood> all() {
        return List.of(
                new Flood("leaderboards", this::scores, count -> redis("DEL greedy")),
                new Flood("places", this::business, this::deleteBusinesses),
                new Flood("friends", this::locations, count -> {}),
                new Flood("metrics", this::series, count -> deleteSeries()),
                new Flood("payments", this::payment, count -> {}),
                new Flood("hotel", this::rates, this::resetRates),
                new Flood("queue", this::messages, count -> http.delete("/v1/topics/greedy")));
    }

    /**
     * Any other answer than a success or a lack of room is a fault of the node or of this class.
     */
    private static boolean isTaken(Got got) {
        boolean hasNoRoom = got.body().contains("memory") || got.body().contains("disk");
        assertTrue(got.status() < 300 || hasNoRoom, got::body);
        return got.status() < 300 && !got.body().contains("storage-full");
    }

    private static String each(int count, String between, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(between));
    }

    private boolean scores(int number) {
        String name = " " + number + " " + "m".repeat(50) + number + "-";
        return redis("ZADD greedy" + each(ITEMS, "", i -> name + i));
    }

    private boolean redis(String command) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), redisPort)) {
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
            var in = new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8);
            String reply = new BufferedReader(in).readLine();
            assertTrue(reply.startsWith(":") || reply.startsWith("-MISCONF"), reply);
            return reply.startsWith(":");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean business(int number) {
        String body = "{\"name\":\"Shop\",\"latitude\":%d,\"longitude\":%d,\"address\":\"%s\"}"
                .formatted(number % 80, number % 170, "d".repeat(300));
        return isTaken(http.put("/v1/businesses/b" + number, body));
    }

    private void deleteBusinesses(int count) {
        IntStream.range(0, count).parallel().forEach(i -> http.delete("/v1/businesses/b" + i));
    }

    private boolean locations(int number) {
        String location = "{\"user\":\"u%d\",\"latitude\":" + number % 80 + ",\"longitude\":1}";
        String body = "{\"locations\":[" + each(ITEMS, ",", location::formatted) + "]}";
        return isTaken(http.put("/v1/users/u" + number % ITEMS, "{\"name\":\"Ann\"}"))
                && isTaken(http.post("/v1/locations", body));
    }

    private boolean series(int number) {
        ByteBuffer out = ByteBuffer.allocate(ITEMS * 128).order(ByteOrder.LITTLE_ENDIAN);
        long now = System.currentTimeMillis();
        for (int i = 0; i < ITEMS; i++) {
            byte[] labels = SampleBatch.key(Labels.of(Labels.METRIC, "greedy", "pod", number + "-" + i));
            // A series and its sample in protobuf; the time is a varint of six bytes.
            out.put((byte) 0x0A).put((byte) (labels.length + 18)).put(labels);
            out.put((byte) 0x12).put((byte) 16).put((byte) 0x09).putDouble(i).put((byte) 0x10);
            for (int shift = 0; shift < 42; shift += 7) {
                out.put((byte) ((now >>> shift & 0x7F) | (shift < 35 ? 0x80 : 0)));
            }
        }
        byte[] body = Snappy.compress(Arrays.copyOf(out.array(), out.position()));
        HttpRequest write = HttpRequest.newBuilder(http.base().resolve("/api/v1/write"))
                .header("Content-Type", "application/x-protobuf")
                .header("Content-Encoding", "snappy")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        try {
            return isTaken(Client.send(http.http(), write));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void deleteSeries() {
        http.send("POST", "/api/v1/admin/tsdb/delete_series?match%5B%5D=greedy", JSON, "")
                .expect(204);
        http.send("POST", "/api/v1/admin/tsdb/clean_tombstones", JSON, "").expect(204);
    }

    private boolean payment(int number) {
        String body = """
                {"payment_id":"p%d","buyer":"u1","return_url":"https://shop.example/","orders":\
                [{"order_id":"o%1$d","seller_id":"s1","amount":"30.00","currency":"USD"}]}""".formatted(number);
        return isTaken(http.put("/v1/sellers/s1", "{\"name\":\"Books\",\"currency\":\"USD\"}"))
                && isTaken(http.post("/v1/payments", body))
                && isTaken(http.post("/v1/payments/p" + number + "/cancel", "{}"));
    }

    private boolean rates(int number) {
        String hotel = "/v1/hotels/h" + number / 20;
        String type = "t" + number % 20;
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        String room = "{\"name\":\"Room\",\"rooms\":10,\"guests\":2,\"rate\":\"90.00\"}";
        String changes = "{\"changes\":[{\"room_type\":\"%s\",\"from\":\"%s\",\"to\":\"%s\",%s}]}"
                .formatted(type, today.plusDays(1), today.plusYears(9), "\"rate\":\"120\"");
        return isTaken(http.put(hotel, "{\"name\":\"Harbour\",\"currency\":\"USD\"}"))
                && isTaken(http.put(hotel + "/room-types/" + type, room))
                && isTaken(http.post(hotel + "/inventory", changes));
    }

    private void resetRates(int count) {
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        String nights = "/inventory?from=" + today + "&to=" + today.plusYears(10);
        IntStream.range(0, count)
                .parallel()
                .forEach(i -> http.delete("/v1/hotels/h" + i / 20 + "/room-types/t" + i % 20 + nights));
    }

    private boolean messages(int number) {
        String body = "{\"messages\":[{\"value\":\"" + "x".repeat(200_000) + number + "\"}]}";
        return isTaken(http.put("/v1/topics/greedy", "{}")) && isTaken(http.post("/v1/topics/greedy/messages", body));
    }
}
