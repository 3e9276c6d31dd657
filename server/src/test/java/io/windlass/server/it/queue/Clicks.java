package io.windlass.server.it.queue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;

/** A busy topic between the few messages of a quiet one, in log files of 1 MiB. */
final class Clicks {
    static final String TOPIC = "/v1/topics/clicks";
    static final int ORDERS = 12;

    private static final String ORDERS_TOPIC = "/v1/topics/orders";
    private static final int CLICKS_PER_ORDER = 5;
    private static final String CLICK = "{\"messages\":[{\"value\":\"" + "x".repeat(200_000) + "\"}]}";

    /** The open file, the one before it, and the orders. */
    private static final long FREED_BYTES = 3 << 20;

    private Clicks() {}

    /** Sends 12 MB of clicks, and an order before each megabyte. */
    static void send(Client http) {
        http.put(TOPIC, "{}").expect(201);
        http.put(ORDERS_TOPIC, "{}").expect(201);
        for (int i = 0; i < ORDERS; i++) {
            http.post(ORDERS_TOPIC + "/messages", "{\"messages\":[{\"value\":\"order " + i + "\"}]}")
                    .expect(200);
            for (int click = 0; click < CLICKS_PER_ORDER; click++) {
                http.post(TOPIC + "/messages", CLICK).expect(200);
            }
        }
    }

    static void assertOrders(Client http) {
        Got page = Await.until(() -> http.get(ORDERS_TOPIC + "/partitions/0/messages"), got -> got.status() != 503)
                .expect(200);
        for (int i = 0; i < ORDERS; i++) {
            page.has("/messages/" + i + "/value", "order " + i);
        }
    }

    /** Waits until the disk has the space of the clicks back. */
    static void awaitFreed(Path data) {
        Await.until(() -> bytes(data.resolve("partitions/2001").toFile()), bytes -> bytes < FREED_BYTES);
    }

    private static long bytes(File file) {
        File[] inside = file.listFiles();
        return inside == null
                ? file.length()
                : Arrays.stream(inside).mapToLong(Clicks::bytes).sum();
    }
}
