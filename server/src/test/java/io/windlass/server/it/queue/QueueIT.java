package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Messages that were acknowledged are there, in their order, whatever becomes of the node. */
class QueueIT {
    private static final String MESSAGES = "/v1/topics/orders/messages";
    private static final int PARTITIONS = 3;
    private static final int PRODUCERS = 4;
    private static final int ENOUGH = 400;

    @TempDir
    private Path directory;

    /** The acknowledged messages by partition and offset. */
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();

    private final CountDownLatch enough = new CountDownLatch(ENOUGH);

    @Test
    void aKillUnderLoadLosesNoAcknowledgedMessageAndKeepsTheOrder() throws Exception {
        Launch launch = Launch.on(directory);
        try (RunningServer server = launch.asProcess().startReady()) {
            server.client()
                    .put("/v1/topics/orders", "{\"partitions\":" + PARTITIONS + "}")
                    .expect(201);
            List<Thread> producers = new ArrayList<>();
            for (int i = 0; i < PRODUCERS; i++) {
                String name = "p" + i;
                producers.add(new Thread(() -> produce(server.client(), name)));
            }
            producers.forEach(Thread::start);
            enough.await();
            server.kill();
            for (Thread producer : producers) {
                producer.join();
            }
        }
        try (RunningServer server = launch.startReady()) {
            Map<String, String> found = new TreeMap<>();
            for (int partition = 0; partition < PARTITIONS; partition++) {
                read(server.client(), partition, found);
            }
            acknowledged.forEach((place, value) -> assertEquals(value, found.get(place), place));
            server.client()
                    .post(MESSAGES, message("p0", 0))
                    .expect(200)
                    .has("/results/0/offset", acknowledgedOffset("p0 0"));
            repeat(server.client());
            settleTheLargestPoll(server.client());
        }
    }

    /** A topic's document can be put back, and a request with a key can be sent again. */
    private static void repeat(Client client) {
        String topic = client.put("/v1/topics/a", "{\"config\":{\"segment.bytes\":\"9999\"}}")
                .expect(201)
                .body();
        assertEquals(topic, client.put("/v1/topics/a", topic).expect(200).body());
        client.put("/v1/topics/b", topic).expect(400);
        for (int i = 0; i < 2; i++) {
            client.post("/v1/topics/a/messages", "{\"messages\":[{},{}]}", "Idempotency-Key", "k")
                    .has("/results/1/offset", "1");
        }
        client.post("/v1/topics/a/messages", "{\"messages\":[{},{},{}]}", "Idempotency-Key", "k")
                .expect(422);
    }

    private static void settleTheLargestPoll(Client client) {
        String topic = "t".repeat(249);
        client.put("/v1/topics/" + topic, "{}").expect(201);
        client.post("/v1/topics/" + topic + "/messages", "{\"messages\":" + Collections.nCopies(1_000, "{}") + "}")
                .expect(200);
        String poll = "{\"member\":\"m\",\"topics\":[\"" + topic + "\"],\"limit\":1000,\"visible_seconds\":3600}";
        List<String> receipts = Pattern.compile("\"receipt\":(\"[^\"]+\")")
                .matcher(client.post("/v1/groups/g/poll", poll).expect(200).body())
                .results()
                .map(found -> found.group(1))
                .toList();
        for (String action : List.of("extend", "nack", "ack")) {
            client.post("/v1/groups/g/" + action, "{\"receipts\":" + receipts + "}")
                    .expect(200)
                    .has("/counted", "1000");
        }
    }

    private String acknowledgedOffset(String value) {
        return acknowledged.entrySet().stream()
                .filter(entry -> entry.getValue().equals(value))
                .map(entry -> entry.getKey().split(":", -1)[1])
                .findFirst()
                .orElseThrow();
    }

    /** Sends one message after the other until the node is gone. */
    private void produce(Client client, String name) {
        for (int i = 0; ; i++) {
            try {
                Got got = client.tryPost(MESSAGES, message(name, i)).expect(200);
                acknowledged.put(got.at("/results/0/partition") + ":" + got.at("/results/0/offset"), name + " " + i);
                enough.countDown();
            } catch (IOException gone) {
                return;
            }
        }
    }

    private static String message(String name, int number) {
        return "{\"messages\":[{\"key\":\"%s\",\"value\":\"%s %d\",\"message_id\":\"%s-%d\"}]}"
                .formatted(name, name, number, name, number);
    }

    /** Reads a partition to its end; messages of a producer follow each other without gaps. */
    private static void read(Client client, int partition, Map<String, String> found) {
        Map<String, Integer> next = new TreeMap<>();
        long offset = 0;
        long end = 1;
        while (offset < end) {
            String path = "/v1/topics/orders/partitions/" + partition + "/messages?offset=";
            JsonNode page =
                    client.get(path + offset + "&limit=1000").expect(200).json();
            for (JsonNode message : page.get("messages")) {
                String[] words = message.get("value").asText().split(" ");
                assertEquals(next.getOrDefault(words[0], 0), Integer.parseInt(words[1]));
                next.put(words[0], Integer.parseInt(words[1]) + 1);
                found.put(partition + ":" + message.get("offset"), String.join(" ", words));
            }
            offset = page.get("next_offset").asLong();
            end = page.get("end_offset").asLong();
        }
    }
}
