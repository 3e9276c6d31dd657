package io.windlass.server.chaos.storm;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.windlass.server.chaos.storm.Workload.Habit;
import io.windlass.server.chaos.storm.Workload.Population;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.production.ProductionCluster;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The workloads of a storm, all of one tenant, and the data that they need. */
final class Workloads {
    static final int TENANT = 1;

    private static final int BATCH_ITEMS = 5_000;
    private static final int OLD_BATCHES = 4;
    private static final int UPLOAD_BYTES = 100_000;
    private static final int RECORDS = 100;
    private static final int MEMBERS = 100_000;

    private final ProductionCluster cluster;
    private final String headers;

    Workloads(ProductionCluster cluster) {
        this.cluster = cluster;
        this.headers = "Authorization: Bearer " + cluster.key(TENANT) + "\r\n";
    }

    List<Workload> all() {
        String key = cluster.key(TENANT);
        String message = "{\"messages\":[{\"value\":\"" + "x".repeat(UPLOAD_BYTES) + "\"}]}";
        byte[] upload = request("POST /v1/topics/uploads/messages", message);
        byte[] produce = Protocols.produce(
                "kafka",
                IntStream.range(0, RECORDS)
                        .mapToObj("order %d was paid"::formatted)
                        .toList());
        LongFunction<byte[]> score = n -> ("ZADD storm " + n + " m" + n % MEMBERS + "\r\n").getBytes(UTF_8);
        Population pipelined = new Population(32, 32);
        return List.of(
                read("history", "/v1/transfers?account_id=old&limit=100", Habit.KEEP),
                read("reports", "/v1/audit/trial-balance", Habit.KEEP),
                read("downloads", "/v1/audit/journal", Habit.STALL),
                transfers("singles", new Population(128, 8), Habit.KEEP),
                transfers("connections", new Population(16, 1), Habit.RECONNECT),
                http("batches", batches(), BATCH_ITEMS, new Population(4, 1), Habit.KEEP),
                http("uploads", n -> upload, 0, new Population(16, 1), Habit.KEEP),
                new Workload(
                        "websockets", Protocols.webSocket(headers), port(), this::submit, 1, pipelined, Habit.KEEP),
                new Workload("redis", Protocols.redis(key), cluster.redisPort(), score, 0, pipelined, Habit.KEEP),
                new Workload(
                        "kafka",
                        Protocols.kafka(key),
                        cluster.kafkaPort(),
                        n -> produce,
                        0,
                        new Population(16, 5),
                        Habit.KEEP));
    }

    /** Opens many accounts, so that a report takes time. */
    Workload accounts() {
        String body = Bodies.account("customer");
        return http("accounts", n -> request("PUT /v1/accounts/c" + n, body), 0, new Population(32, 32), Habit.KEEP);
    }

    /** Opens the accounts and the topics, and writes a history to read. */
    void prepare(Client http) {
        http.put("/v1/accounts/bank", Bodies.unstriped()).expect(201);
        all().forEach(one -> http.put("/v1/accounts/" + one.name(), Bodies.account("customer"))
                .expect(201));
        http.put("/v1/accounts/old", Bodies.account("customer")).expect(201);
        for (int batch = 0; batch < OLD_BATCHES; batch++) {
            String prefix = batch + "-";
            http.post("/v1/transfers/batch", items(i -> transfer("old", prefix + i)))
                    .expect(200);
        }
        List.of("uploads", "kafka")
                .forEach(topic ->
                        http.put("/v1/topics/" + topic, "{\"partitions\":1}").expect(201));
        // The first request to the leaderboards creates their group, with an election.
        http.post("/v1/leaderboards", "{\"id\":\"first\"}").expect(201);
    }

    private Workload read(String name, String path, Habit habit) {
        byte[] bytes = request("GET " + path, "");
        return http(name, n -> bytes, 0, new Population(8, 1), habit);
    }

    private Workload transfers(String name, Population patient, Habit habit) {
        return http(name, n -> request("POST /v1/transfers", transfer(name, Long.toString(n))), 1, patient, habit);
    }

    private Workload http(String name, LongFunction<byte[]> request, int cents, Population patient, Habit habit) {
        return new Workload(name, Protocols.http(), port(), request, cents, patient, habit);
    }

    /** Writes the number into the ids of a template, since the clients share the processors with the node. */
    private LongFunction<byte[]> batches() {
        byte[] template = request("POST /v1/transfers/batch", items(i -> transfer("batches", "#######-" + i)));
        int[] places = IntStream.range(1, template.length)
                .filter(at -> template[at] == '#' && template[at - 1] != '#')
                .toArray();
        return number -> {
            byte[] digits = "%07d".formatted(number).getBytes(UTF_8);
            for (int place : places) {
                System.arraycopy(digits, 0, template, place, digits.length);
            }
            return template;
        };
    }

    private byte[] submit(long number) {
        return Protocols.webSocketFrame("{\"op\":\"submit\",\"id\":\"" + number
                + "\",\"endpoint\":\"POST /v1/transfers\",\"body\":" + transfer("websockets", Long.toString(number))
                + "}");
    }

    /** Concatenates, since a format costs more than a transfer. */
    private static String transfer(String workload, String id) {
        return "{\"from_account\":\"bank\",\"to_account\":\"" + workload
                + "\",\"amount\":\"0.01\",\"currency\":\"USD\",\"transaction_id\":\"" + workload + id + "\"}";
    }

    private static String items(IntFunction<String> item) {
        return IntStream.range(0, BATCH_ITEMS)
                .mapToObj(item)
                .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
    }

    private byte[] request(String line, String json) {
        return Protocols.httpRequest(line, headers + "Content-Type: application/json\r\n", json);
    }

    private int port() {
        return cluster.address(1).getPort();
    }
}
