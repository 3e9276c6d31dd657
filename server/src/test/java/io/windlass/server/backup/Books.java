package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Transfers of 1.00 from a bank to customers in all partitions, and checks of their outcome. */
record Books(Client http, String bank) {
    static final int CUSTOMERS = 6;

    Books(Client http) {
        this(http, "bank");
    }

    Books open() {
        String kind = bank.contains(":") ? Bodies.affineAccount("external", "USD") : Bodies.unstriped();
        http.put("/v1/accounts/" + bank, kind).expect(201);
        for (int i = 0; i < CUSTOMERS; i++) {
            http.put("/v1/accounts/c" + i, Bodies.account("customer")).expect(201);
        }
        return this;
    }

    /** The transfer with a number; every third is by TC/C. */
    String transfer(int number) {
        String body = Bodies.transfer(bank, "c" + number % CUSTOMERS, "1.00", "t-" + number);
        return number % 3 == 0 ? body.replace("}", ",\"strategy\":\"tcc\"}") : body;
    }

    /** Sends the transfers with these numbers, with descriptions that fill the log. */
    void pay(int from, int to, int descriptionBytes) {
        String ending = ",\"description\":\"" + "x".repeat(descriptionBytes) + "\"}\n";
        String lines = IntStream.range(from, to)
                .mapToObj(number -> transfer(number).replace("}", ending))
                .collect(Collectors.joining());
        String answers = http.send("POST", "/v1/transfers/batch", "application/x-ndjson", lines)
                .expect(200)
                .body();
        assertEquals(
                List.of(),
                answers.lines()
                        .filter(line -> !line.matches(".*(SUCCEEDED|PENDING).*"))
                        .limit(1)
                        .toList());
    }

    /** The number of transfers that have arrived, once none is in transit and the books balance. */
    int settled() {
        Await.until(() -> http.get("/v1/audit/in-transit").at("/total").equals("0"));
        int received = 0;
        for (int i = 0; i < CUSTOMERS; i++) {
            received += posted("c" + i);
        }
        assertEquals(-received, posted(bank));
        http.get("/v1/audit/trial-balance").expect(200).has("/balanced", "true");
        return received;
    }

    private int posted(String account) {
        String posted = http.get("/v1/accounts/" + account + "?consistency=strong")
                .expect(200)
                .at("/posted");
        return new BigDecimal(posted).intValueExact();
    }
}
