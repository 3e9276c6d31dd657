package io.windlass.server.counters;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.windlass.base.client.Await;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.server.LocalNode;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log bytes of an operation. Headers do not count, since timing decides the number of frames. */
class LogBytesIT {
    private static final int COUNT = 40;
    private static final String PAYMENT = """
            {"payment_id":"ID","buyer":"u1","return_url":"https://shop.example/thanks",
            "orders":[{"order_id":"ID","seller_id":"shop","amount":"1","currency":"USD"}]}""";

    @TempDir
    private Path data;

    private record Logged(double bytes, double events) {}

    @Test
    void aLocalTransferAndASaga() throws IOException {
        try (LocalNode node = new LocalNode(data, List.of("groups.money.partitions=2"))) {
            Client client = node.client();
            String payer = open(client, "payer", 0);
            String near = open(client, "payee", 0);
            String far = open(client, "payee", 1);
            assertAll(
                    () -> Cost.LOCAL_TRANSFER_LOG_BYTES.check(
                            each(client, () -> transfer(client, payer, near)).bytes()),
                    () -> Cost.SAGA_LOG_BYTES.check(
                            each(client, () -> transfer(client, payer, far)).bytes()));
        }
    }

    @Test
    void aPaymentUntilTheLedgerHasIt() throws IOException {
        try (LocalNode node = new LocalNode(data, List.of())) {
            Client client = node.client();
            client.put("/v1/sellers/shop", "{\"name\":\"Shop\",\"currency\":\"USD\"}")
                    .expect(201);
            booked(client);
            Logged payment = each(client, () -> pay(client));
            assertAll(
                    () -> Cost.PAYMENT_LOG_BYTES.check(payment.bytes()),
                    () -> Cost.PAYMENT_EVENTS.check(payment.events()));
        }
    }

    /** The mean. The last events of the last operation may come too late, which only lowers it. */
    private static Logged each(Client client, Runnable operation) {
        Logged before = logged(client);
        for (int i = 0; i < COUNT; i++) {
            operation.run();
        }
        Logged after = logged(client);
        return new Logged((after.bytes() - before.bytes()) / COUNT, (after.events() - before.events()) / COUNT);
    }

    /** Meters are read one after the other, so only two equal readings are those of one moment. */
    private static Logged logged(Client client) {
        return Await.until(
                        () -> List.of(read(client), read(client)),
                        two -> two.get(0).equals(two.get(1)))
                .get(0);
    }

    private static Logged read(Client client) {
        String meters = client.get("/metrics").expect(200).body();
        double headers = LogFrameHeader.BYTES * sum(meters, "windlass_frame_commit_seconds_count");
        return new Logged(sum(meters, "windlass_log_bytes_total") - headers, sum(meters, "windlass_events_total"));
    }

    private static double sum(String meters, String name) {
        return meters.lines()
                .filter(line -> line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** Opens an account in a partition. Its name has 22 characters, like those of the benchmark. */
    private static String open(Client client, String role, int partition) {
        String name = IntStream.range(1_000_000, 2_000_000)
                .mapToObj(i -> role + "-customer-" + i)
                .filter(one -> Slots.partitionIndex(Slots.of(0, one), 2) == partition)
                .findFirst()
                .orElseThrow();
        client.put("/v1/accounts/" + name, Bodies.unstriped()).expect(201);
        return name;
    }

    private static void transfer(Client client, String from, String to) {
        String body = Bodies.transfer(from, to, "0.01", UUID.randomUUID().toString());
        Await.until(() -> client.post(Bodies.TRANSFER_PATH, body).status() == 200);
    }

    private static void pay(Client client) {
        String id = UUID.randomUUID().toString().substring(0, 18);
        String before = booked(client);
        client.post("/v1/payments", PAYMENT.replace("ID", id)).expect(201);
        client.post("/sandbox/payments/" + id + "/pay", "{\"card\":\"pays\"}").expect(200);
        Await.until(() -> !booked(client).equals(before));
    }

    private static String booked(Client client) {
        return Await.until(() -> client.get("/v1/accounts/payments:pending:shop/balance"), got -> got.status() == 200)
                .at("/posted");
    }
}
