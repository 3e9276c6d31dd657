package io.windlass.perf.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class JsonTransfersTest {
    @Test
    void aTransferHasTheDrawnIdAndAccounts() {
        BenchAccounts accounts = BenchAccounts.unopened(100);
        Pairs pairs = new Pairs(accounts, Skew.UNIFORM, 0);
        Ids ids = Ids.random();
        JsonObject transfer = new JsonObject(new JsonTransfers(accounts, pairs, ids, Crossing.SAGA).next());
        assertEquals(ids.uuid().toString(), transfer.getString("transaction_id"));
        assertEquals(accounts.customer(pairs.from()), transfer.getString("from_account"));
        assertEquals(accounts.customer(pairs.to()), transfer.getString("to_account"));
    }
}
