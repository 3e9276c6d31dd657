package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.LocalNode;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The topic or group that fills the queue's memory is the one refused, and its remedy works. */
@Tag("full")
class FullQueueIT {
    private static final String PLAIN = "{\"value\":\"now\"}";
    private static final String DELAYED = "{\"deliver_at\":\"2100-01-01T00:00:00Z\"}";

    @TempDir
    private Path data;

    private Client http;

    @Test
    void aTopicThatSpreadsOverLogsStopsItsOwnDelayedMessagesUntilItIsPurged() throws IOException {
        try (LocalNode node = start(2)) {
            open(node, 2);
            String both = DELAYED.replace("{", "{\"partition\":0,") + "," + DELAYED.replace("{", "{\"partition\":1,");

            untilRefused(() -> send("mail", both, 250), "topic \"mail\"");
            othersGoOn();

            http.delete("/v1/topics/mail/messages").expect(200);
            Await.until(() -> send("mail", both, 250).status() == 200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"messages", "keys"})
    void aGroupWithTooManyDeadLettersGetsOnlyItsOpenMessagesUntilTheyAreDeleted(String share) throws IOException {
        try (LocalNode node = start(1)) {
            open(node, 1);
            send("mail", PLAIN, 1).expect(200);
            Got early = poll("mailer", share);
            http.put("/v1/topics/mail", "{\"max_deliveries\":1}").expect(200);

            untilRefused(() -> failSome(share), "consumer group \"mailer\"");
            othersGoOn();

            nack(early);
            assertEquals(List.of("0"), poll("mailer", share).expect(200).json().findValuesAsText("offset"));
            Await.until(() ->
                    http.delete("/v1/topics/mail/dead-letters").at("/deleted").equals("0"));
            Await.until(() -> poll("mailer", share).status() == 200);
        }
    }

    private LocalNode start(int logs) throws IOException {
        return new LocalNode(
                data, List.of("systems=queue", "memory.tables=48000000", "groups.queue.partitions=" + logs));
    }

    private void open(LocalNode node, int partitions) {
        http = node.client();
        http.put("/v1/topics/mail", "{\"partitions\":" + partitions + "}").expect(201);
    }

    private static void untilRefused(Supplier<Got> request, String holder) {
        Got refusal = Stream.generate(request)
                .limit(200)
                .filter(got -> got.status() != 200)
                .findFirst()
                .orElseThrow();
        assertTrue(refusal.expect(507).at("/detail").contains(holder), refusal.body());
    }

    private void othersGoOn() {
        send("mail", PLAIN, 1).expect(200);
        http.put("/v1/topics/orders", "{}").expect(201);
        send("orders", DELAYED, 1).expect(200);
        poll("audit", "messages").expect(200).has("/messages/0/value", "now");
    }

    private Got failSome(String share) {
        send("mail", PLAIN, 500).expect(200);
        Got polled = poll("mailer", share);
        if (polled.status() == 200) {
            nack(polled);
        }
        return polled;
    }

    private Got send(String topic, String message, int count) {
        return http.post(
                "/v1/topics/" + topic + "/messages", "{\"messages\":" + Collections.nCopies(count, message) + "}");
    }

    private Got poll(String group, String share) {
        return http.post(
                "/v1/groups/" + group + "/poll",
                "{\"member\":\"m\",\"limit\":500,\"visible_seconds\":600,\"topics\":[\"mail\"],\"share\":\"" + share
                        + "\"}");
    }

    private void nack(Got polled) {
        http.post("/v1/groups/mailer/nack", "{\"receipts\":" + polled.json().findValues("receipt") + "}")
                .expect(200);
    }
}
