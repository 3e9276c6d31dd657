package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.LocalNode;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A retry with an {@code Idempotency-Key} learns its own outcome, and nothing that is foreign or erased. */
class KeyedRetryIT {
    private static final String TRANSFERS = "/v1/transfers";
    private static final KeySecret OWNER = KeySecret.draw(new SecureRandom());

    @TempDir
    private static Path data;

    private static LocalNode node;
    private static Client owner;

    @BeforeAll
    static void start() throws IOException {
        String line = OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        node = new LocalNode(data, List.of("http.keys=" + line));
        owner = node.client().withKey(OWNER.text());
        for (String name : List.of("a", "b", "c", "shop-a", "shop-b", "shop-c")) {
            owner.put("/v1/accounts/" + name, json("{'currency':'USD','kind':'external'}"))
                    .expect(201);
        }
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static Got send(String method, String path, String body, String key) {
        return owner.send(method, path, "application/json", json(body), "Idempotency-Key", key);
    }

    private static String order(String payer) {
        return json("{'from_account':'@','to_account':'shop-@','amount':'25.00','currency':'USD'}")
                .replace("@", payer);
    }

    private static String withId(String body, String id) {
        return json("{'transaction_id':'" + id + "'," + body.substring(1));
    }

    private static String endOfMoney() {
        return owner.get("/v1/keys?consistency=strong").expect(200).header("Windlass-Position");
    }

    @Test
    void aProfileStaysOutOfTheLogOfMoneyAndIsNotRepeatedAfterItsErasure() {
        String before = endOfMoney();
        send("PUT", "/v1/users/cy", "{'name':'Cy'}", "k").expect(201);
        send("PUT", "/v1/users/di", "{'name':'Di'}", "k").expect(201);
        assertEquals(before, endOfMoney());

        owner.post("/v1/users/cy/erase", "{}").expect(200);

        send("PUT", "/v1/users/cy", "{'name':'Cy'}", "k").has("/code", "answer-lost");
        send("PUT", "/v1/users/cy", "{'name':'Other'}", "k").expect(422);
        owner.get("/v1/users/cy").expect(404);
        send("PUT", "/v1/users/di", "{'name':'Di'}", "k").expect(201).has("/name", "Di");
    }

    @Test
    void thePaymentOfAStayIsNotRepeatedAfterTheErasureOfItsGuest() {
        owner.put("/v1/hotels/h", json("{'name':'H','currency':'USD'}")).expect(201);
        owner.put("/v1/hotels/h/room-types/r", json("{'name':'R','rooms':1,'guests':2,'rate':'9.00'}"))
                .expect(201);
        LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(9);
        String draft = "{'hotel_id':'h','room_type':'r','check_in':'" + day + "','check_out':'" + day.plusDays(1)
                + "','user':'ann','guest':{'name':'Ann Lee'}}";
        String stay =
                send("POST", "/v1/reservations/draft", draft, "k").expect(201).at("/reservation_id");
        String byCard = json("{'reservation_id':'" + stay + "','return_url':'myapp://thanks'}");
        String payment =
                "/v1/payments/" + owner.post("/v1/reservations", byCard).at("/payment_id");
        Await.until(() -> owner.get(payment).status() == 200);
        send("POST", payment + "/cancel", "{}", "k").has("/buyer", "ann");
        assertTrue(send("POST", payment + "/cancel", "{}", "k").expect(200).isReplay());

        owner.post("/v1/users/ann/erase", "{}").expect(200);
        Await.until(() -> owner.get(payment).at("/buyer").equals("erased"));

        send("POST", payment + "/cancel", "{}", "k").has("/code", "answer-lost");
    }

    @Test
    void aPollStaysOutOfTheLogOfMoneyAndIsNotRepeatedWithoutItsTopic() {
        owner.put("/v1/topics/t", "{}").expect(201);
        String before = endOfMoney();
        send("POST", "/v1/topics/t/messages", "{'messages':[{'value':'v'}]}", "k")
                .expect(200);
        String poll = "{'topics':['t'],'member':'m','wait_ms':5000}";
        send("POST", "/v1/groups/g/poll", poll, "k").has("/messages/0/value", "v");
        assertEquals(before, endOfMoney());

        send("DELETE", "/v1/topics/t", "", "k").expect(200);

        send("POST", "/v1/groups/g/poll", poll, "k").has("/code", "answer-lost");
        owner.put("/v1/topics/t", "{}").expect(201);
        owner.post("/v1/topics/t/messages", json("{'messages':[{'value':'w'}]}"))
                .expect(200);
        send("POST", "/v1/groups/g/poll", poll, "k").has("/code", "answer-lost");
    }

    @Test
    void aPollIsRepeatedUntilItsMessagesArePurged() {
        owner.put("/v1/topics/jobs", json("{'partitions':3}")).expect(201);
        owner.post(
                        "/v1/topics/jobs/messages",
                        json("{'messages':[{'value':'v','partition':2},{'value':'w','partition':2}]}"))
                .expect(200);
        String poll = "{'topics':['jobs'],'member':'m','wait_ms':5000}";
        send("POST", "/v1/groups/workers/poll", poll, "k").has("/messages/0/value", "v");
        assertTrue(send("POST", "/v1/groups/workers/poll", poll, "k").isReplay());

        send("DELETE", "/v1/topics/jobs/messages?partition=2&before=1", "", "k").expect(200);

        send("POST", "/v1/groups/workers/poll", poll, "k").has("/code", "answer-lost");
    }

    @Test
    void aRetryMayWaitLongerAndOmitTheZerosOfItsAmount() {
        send("POST", TRANSFERS, order("a").replace("}", ",'wait':'decided'}"), "zeros")
                .expect(200);
        assertTrue(send("POST", TRANSFERS, order("a").replace(".00", ""), "zeros")
                .expect(200)
                .isReplay());
        send("POST", TRANSFERS, order("a").replace("25.00", "250"), "zeros").expect(422);

        owner.put("/v1/sellers/s", json("{'name':'S','currency':'USD'}")).expect(201);
        String payment = "{'buyer':'u','return_url':'myapp://thanks',"
                + "'orders':[{'order_id':'o','seller_id':'s','amount':'30.00','currency':'USD'}]}";
        send("POST", "/v1/payments", payment, "p").expect(201);
        send("POST", "/v1/payments", payment.replace("30.00", "30"), "p").expect(200);
        send("POST", "/v1/payments", payment.replace("30.00", "3"), "p").expect(422);
    }

    @Test
    void ofThePayersThatShareAKeyOnlyANewOneIsRefused() {
        assertShared(TRANSFERS, order("@"), "rent");
        send("POST", "/v1/wallet/balance-transfer", order("c"), "rent").expect(422);
        assertShared(TRANSFERS + "/group", "{'legs':[" + order("@") + "," + order("@") + "]}", "group");
        assertShared(TRANSFERS + "/rent/reverse", "{'from_account':'@'}", "back");
        assertShared(TRANSFERS + "/group/reverse", "{'from_account':'@'}", "all-back");
        assertShared("/v1/holds", order("@"), "h");
        assertShared("/v1/holds/h/capture", "{'from_account':'@','amount':'1.00'}", "take");
        assertShared("/v1/holds/h/void", "{'from_account':'@'}", "end");
        assertTrue(send("POST", "/v1/holds", order("b"), "h").isReplay());
    }

    @Test
    void aKeyThatHasRefundedOneLegRefundsNoOther() {
        String passedOn = "{'from_account':'a','to_account':'b','amount':'2.00','currency':'USD'}";
        owner.post(TRANSFERS + "/group", withId("{'legs':[" + passedOn + "," + order("b") + "]}", "sale"))
                .expect(200);
        String path = TRANSFERS + "/sale/reverse";
        send("POST", path, "{'from_account':'a','leg':1}", "refund").expect(200);

        send("POST", path, "{'from_account':'a','leg':0,'amount':'0.50'}", "refund")
                .expect(422);
        send("POST", path, "{'from_account':'a'}", "refund").expect(422);
        assertTrue(send("POST", path, "{'from_account':'a','leg':1}", "refund").isReplay());
    }

    /** A request with an id and without the header leaves no note, like each request in format 4. */
    private static void assertShared(String path, String body, String key) {
        for (String payer : List.of("a", "b")) {
            Got first = owner.post(path, withId(body.replace("@", payer), key));
            Got again = send("POST", path, body.replace("@", payer), key);
            assertTrue(again.expect(first.status()).isReplay(), again::body);
        }
        send("POST", path, body.replace("@", "c"), key).has("/code", "idempotency-mismatch");
    }

    @Test
    void aKeyWithAPrefixCannotCompareTheRequestsOfOthers() {
        String wish = json("{'name':'shops','grants':['wallet:write:shop']}");
        Client shops = owner.withKey(owner.post("/v1/keys", wish).expect(201).at("/key"));
        send("POST", TRANSFERS, order("a"), "secret").expect(200);

        for (String guess : List.of("24", "25")) {
            shops.post(TRANSFERS, order("a").replace("25", guess), "Idempotency-Key", "secret")
                    .expect(403);
        }
    }

    @Test
    void aFullGroupObeysItsKeysAndRefusesWhatItCouldExecuteTwice(@TempDir Path full) throws IOException {
        String cafe = json("{'name':'Cafe','latitude':1,'longitude':2}");
        try (LocalNode roomy = new LocalNode(full, List.of())) {
            roomy.client().post("/v1/businesses", cafe, "Idempotency-Key", "k").expect(201);
        }
        long reserve = Files.getFileStore(full).getUsableSpace() * 3;
        try (LocalNode tight = new LocalNode(full, List.of("disk.reserve.bytes=" + reserve))) {
            Client http = tight.client();
            Await.until(() -> http.put("/v1/businesses/late", cafe).status() == 507);
            String id = http.post("/v1/businesses", cafe, "Idempotency-Key", "k")
                    .expect(201)
                    .at("/business_id");
            http.post("/v1/businesses", cafe.replace("Cafe", "Bar"), "Idempotency-Key", "k")
                    .expect(422);
            http.send("DELETE", "/v1/businesses/" + id, "application/json", "", "Idempotency-Key", "k")
                    .expect(200);

            String deletion = "/api/v1/admin/tsdb/delete_series?match%5B%5D=up";
            assertTrue(http.post(deletion, "", "Idempotency-Key", "k")
                    .expect(507)
                    .body()
                    .contains("without Idempotency-Key"));
            http.post(deletion, "").expect(204);
        }
    }

    @Test
    void theEncodingOfAPathDoesNotCount() {
        send("PUT", "/v1/users/a@b+c", "{'name':'A'}", "k").expect(201);
        send("PUT", "/v1/users/a%40b%2Bc", "{'name':'B'}", "k").expect(422);
        send("PUT", "/v1/users/a%40b%20c", "{'name':'B'}", "k").expect(201);
    }

    @Test
    void aStreamWhoseClientHasLeftKeepsItsWholeAnswer() throws IOException {
        String path = "/v1/businesses/batch";
        String type = "application/x-ndjson";
        String lines = IntStream.range(0, 9_000)
                .mapToObj(i -> json("{'business_id':'b" + i + "','name':'B','latitude':1,'longitude':2}\n"))
                .collect(Collectors.joining());
        String request = String.join(
                "\r\n",
                "POST " + path + " HTTP/1.1",
                "Host: localhost",
                "Authorization: Bearer " + OWNER.text(),
                "Idempotency-Key: k",
                "Content-Type: " + type,
                "Content-Length: " + lines.length(),
                "",
                lines);
        try (Socket socket = new Socket(owner.base().getHost(), owner.base().getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            assertEquals('H', socket.getInputStream().read());
        }

        Got again = Await.until(
                () -> owner.send("POST", path, type, lines, "Idempotency-Key", "k"), got -> got.status() != 504);

        assertTrue(again.expect(200).isReplay());
        assertEquals(9_000, again.body().lines().count());
    }

    @Test
    void aKeyThatHasSplitOneGroupSplitsNoOther(@TempDir Path own) throws IOException {
        try (LocalNode alone = new LocalNode(own, List.of())) {
            String split = json("{'group':'money','count':2}");
            Client http = alone.client();
            http.post("/v1/cluster/format", "", "Idempotency-Key", "k").expect(200);
            assertTrue(
                    http.post("/v1/cluster/format", "", "Idempotency-Key", "k").isReplay());
            Await.until(
                            () -> http.post("/v1/cluster/partitions", split, "Idempotency-Key", "k"),
                            got -> got.status() < 500)
                    .expect(202);

            Await.until(
                            () -> http.post(
                                    "/v1/cluster/partitions", split.replace("money", "live"), "Idempotency-Key", "k"),
                            got -> got.status() < 500)
                    .expect(422);
        }
    }
}
