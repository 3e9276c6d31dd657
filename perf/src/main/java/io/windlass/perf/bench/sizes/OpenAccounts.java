package io.windlass.perf.bench.sizes;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.perf.bench.load.Http;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.NumberedScript;
import io.windlass.perf.bench.load.Subject;
import java.util.UUID;

/** Accounts without metadata. The request is a transfer from the first one. */
public final class OpenAccounts implements Dataset {
    private static final int CONNECTIONS = 256;
    private static final int IN_FLIGHT = 4;

    @Override
    public int size() {
        return 10_000_000;
    }

    @Override
    public void add(Subject node, int from, int to) {
        try (Load load = Load.connect(node, CONNECTIONS, IN_FLIGHT)) {
            load.all(new NumberedScript(to - from, number -> opening(from + number)));
        }
    }

    @Override
    public long count(Subject node) {
        return FillRequests.rows(node, "accounts");
    }

    @Override
    public Buffer request(int item) {
        JsonObject transfer = new JsonObject()
                .put("from_account", "user-0")
                .put("to_account", "user-" + Math.max(1, item))
                .put("amount", "1")
                .put("currency", "USD")
                .put("transaction_id", UUID.randomUUID().toString());
        return Http.request("POST", "/v1/transfers", transfer.encode());
    }

    private static Buffer opening(long item) {
        String kind = item == 0 ? "external" : "customer";
        return Http.request("PUT", "/v1/accounts/user-" + item, "{\"currency\":\"USD\",\"kind\":\"" + kind + "\"}");
    }
}
