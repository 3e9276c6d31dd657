package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.server.LocalNode;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A split of a well-filled wallet refuses nobody, and its departed accounts are read from files. */
class SplitMemoryIT {
    private static final String ACCOUNT = "{\"currency\":\"USD\",\"overdraft_limit\":\"100.00\"}";
    private static final int PAYERS = 8;

    @TempDir
    private Path data;

    @Test
    void signUpsGoOnAndOldRequestsKeepTheirAnswers() throws IOException {
        try (LocalNode node = new LocalNode(data, List.of("systems=wallet", "memory.tables=8000000"))) {
            Client http = node.client();
            Splits.crowd(http, 1_400);
            open(http, "a");
            List<String> before = answers(http);
            PartMemory money = node.memory().data(MemoryPart.MONEY);
            assertTrue(money.utilization() > 0.6, () -> "" + money.utilization());

            Splits.split(http, "money", 2);
            open(http, "during");
            Splits.awaitArchival(http);
            open(http, "after");

            assertEquals(before, answers(http));
        }
    }

    private static void open(Client http, String prefix) {
        for (int i = 0; i <= PAYERS; i++) {
            http.put("/v1/accounts/" + prefix + i, ACCOUNT).expect(201);
        }
    }

    private static List<String> answers(Client http) {
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < PAYERS; i++) {
            answers.add(http.post("/v1/transfers", Bodies.transfer("a" + i, "a" + (i + 1), "1.00", "t"))
                    .expect(200)
                    .body());
            answers.add(rows(http, "/v1/accounts/a" + i + "/statement", "rows"));
        }
        answers.add(rows(http, "/v1/transfers", "transfers"));
        answers.add(rows(http, "/v1/transfers?transaction_id=t", "transfers"));
        return answers;
    }

    private static String rows(Client http, String path, String list) {
        return http.get(path).expect(200).json().get(list).toString();
    }
}
