package io.windlass.server.it.console;

import static io.windlass.server.it.harness.ConsoleUser.DESKTOP;
import static io.windlass.server.it.harness.ConsoleUser.PHONE;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.ConsoleUser;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console's section for the message queue. */
@Tag("queue")
@Tag("full")
class QueueConsoleIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    @TempDir
    private static Path data;

    @TempDir
    private static Path profile;

    private static RunningServer server;
    private static Client client;
    private static ConsoleUser user;

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(data).startReady();
        client = server.client();
        user = new ConsoleUser(profile, client.base()).loadsSampleOf("Queue");
        user.goesTo("Queue").clicks("sample-orders").sees("ordered lunch");
    }

    @AfterAll
    static void stop() {
        user.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {DESKTOP, PHONE})
    void aMessageIsProducedDiesAndIsRedriven(int width) {
        String topic = "jobs-" + width;
        String group = "/v1/groups/workers-" + width;
        String poll = "{\"member\":\"m\",\"topics\":[\"" + topic + "\"]}";
        user.opens("/", width).goesTo("Queue").clicks("Create topic").fills("Name", topic);
        user.fills("Deliveries before a message is a dead letter", "1").clicks("Create topic");
        user.sees("No messages.").clicks("Produce message").fills("Key", MARKUP);
        user.fills("Value", "{\"id\":12345678901234567890}").fills("Headers", "trace: a:1");
        user.clicks("Produce message").clicks("0:0").sees("{ \"id\": 12345678901234567890 }");
        user.sees(MARKUP).findsNoFault("queue-message");

        var polled = client.post(group + "/poll", poll).has("/messages/0/headers/trace", "a:1");
        String receipts = "{\"receipts\":[\"" + polled.at("/messages/0/receipt") + "\"]";
        client.post(group + "/nack", receipts + ",\"reason\":\"no paper\"}").expect(200);
        user.opens("/", width)
                .clicks("The topic " + topic + " has dead letters")
                .sees("no paper");
        user.findsNoFault("queue-dead-letters").clicks("Redrive").fills("Reason", "refilled");
        user.clicks("Redrive").sees("No dead letters.");
        client.post(group + "/poll", poll).has("/messages/0/key", MARKUP);

        send(topic, "{\"value\":\"unread\"}");
        user.clicks("Messages").sees(MARKUP).sees("unread").clicks("Consumer groups");
        user.clicks("workers-" + width);
        user.sees("Lag 1").findsNoFault("queue-group");
        client.get(group).has("/partitions/0/committed", "1");
        user.clicks("Reset offsets").fills("Move to", "offset").fills("Offset", "3");
        user.clicks("Reset offsets").sees("Partition 0 takes 0 to 2.").fills("Offset", "2");
        user.clicks("Reset offsets").sees("Lag 0");
        client.get(group).has("/partitions/0/committed", "2");

        user.goesTo("Queue").clicks(topic).clicks("Settings").clicks("Delete").clicks("Delete");
        user.sees("sample-orders").findsNoFault("queue-topics");
        client.get("/v1/topics/" + topic).expect(404);
    }

    @Test
    void theListPagesBackwardsFollowsNewMessagesAndFindsAKey() {
        client.put("/v1/topics/clicks", "{\"partitions\":2}").expect(201);
        String message = "{\"partition\":1,\"key\":\"k%d\",\"value\":\"click %<d.\"}";
        send("clicks", IntStream.range(0, 1_000).mapToObj(message::formatted).collect(joining(",")));
        send("clicks", "{\"partition\":1,\"value\":\"last click\"}");
        user.opens("/console/queue", PHONE).clicks("clicks").sees("last click");
        send("clicks", "{\"partition\":0,\"key\":\"YW5uYQ==\"," + "\"value\":\"/0dJRg==\",\"encoding\":\"base64\"}");
        user.sees("anna binary ff 47 49 46").findsNoFault("queue-messages");
        assertEquals("0:0 1:1000 1:977", shownOffsets());
        user.clicks("Older messages").sees("paused");
        assertEquals("1:976 1:975 1:952", shownOffsets());
        user.fills("Up to offset or time", "30").clicks("Filter").sees("click 30.");
        assertEquals("0:0 1:30 1:7", shownOffsets());
        user.fills("Up to offset or time", "").fills("Key", "k0").clicks("Filter");
        user.sees("click 0.").seesNo("Older messages").fills("Key", "anna").clicks("Filter");
        user.clicks("0:0").sees("0000 ff 47 49 46 .GIF").findsNoFault("queue-binary");
    }

    @Test
    void anEditKeepsAnExactRetention() {
        client.put("/v1/topics/brief", "{\"config\":{\"retention.ms\":90000}}").expect(201);
        user.opens("/console/queue/topics/brief/settings", DESKTOP).sees("90 seconds");
        user.clicks("Edit").fills("Partitions", "2").clicks("Edit").sees("The topic is saved.");
        client.get("/v1/topics/brief").has("/partitions", "2").has("/config/retention.ms", "90000");
    }

    private static void send(String topic, String messages) {
        client.post("/v1/topics/" + topic + "/messages", "{\"messages\":[" + messages + "]}")
                .expect(200);
    }

    /** The first two and the last message of the list. */
    private static Object shownOffsets() {
        return user.browser()
                .evaluate("[0, 1, -1].map(i => [...document.querySelectorAll('td a')].at(i).text)" + ".join(' ')");
    }
}
