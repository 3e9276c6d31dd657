package io.windlass.perf.bench.load;

import io.vertx.core.buffer.Buffer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** A fixed number of requests, each made from its number and counted by the status of its answer. */
public final class NumberedScript implements Script {
    static final String TRANSFER_PATH = "/v1/wallet/balance-transfer";

    private static final String ID = "\"transaction_id\":\"";

    private final long count;
    private final LongFunction<Buffer> requests;
    private long next;

    public NumberedScript(long count, LongFunction<Buffer> requests) {
        this.count = count;
        this.requests = requests;
    }

    /** Transfers without end, one in a request. */
    public static Script transfers(Supplier<String> bodies) {
        return new NumberedScript(Long.MAX_VALUE, number -> Http.request("POST", TRANSFER_PATH, bodies.get()));
    }

    /** The same with the id of each as its {@code Idempotency-Key} too. */
    public static Script keyedTransfers(Supplier<String> bodies) {
        return new NumberedScript(Long.MAX_VALUE, number -> {
            String body = bodies.get();
            int id = body.indexOf(ID) + ID.length();
            String header = "Idempotency-Key: " + body.substring(id, body.indexOf('"', id)) + "\r\n";
            return Http.request("POST", TRANSFER_PATH, header, Http.ascii(body), body.length());
        });
    }

    @Override
    public boolean hasNext() {
        return next < count;
    }

    @Override
    public Buffer next() {
        return requests.apply(next++);
    }

    @Override
    public void answered(int status, byte[] bytes, int from, int to, Tally tally) {
        tally.count(status);
    }
}
