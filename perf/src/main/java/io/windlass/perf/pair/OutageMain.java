package io.windlass.perf.pair;

import io.vertx.core.json.JsonObject;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.perf.bench.load.BenchClient;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Pays from the first partition of a wallet to the second while a node fails, {@code saga|tcc PORT
 * CLIENTS SECONDS}, and prints {@code key=value} lines: how long a transfer has waited at most, and
 * what is wrong afterwards. A client repeats a transfer with the same id until it has succeeded.
 */
public final class OutageMain {
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final long PAUSE_NANOS = 50_000_000;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final AtomicLong moved = new AtomicLong();
    private final AtomicLong repeated = new AtomicLong();
    private final AtomicLong longestNanos = new AtomicLong();
    private final String strategy;
    private final BenchClient node;

    private OutageMain(String strategy, int port) {
        this.strategy = strategy;
        this.node = BenchClient.local(port);
    }

    /** Measures once. */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        OutageMain load = new OutageMain(arguments[0], Integer.parseInt(arguments[1]));
        int clients = Integer.parseInt(arguments[2]);
        for (int client = 0; client < clients; client++) {
            load.open(load.account(0, client));
            load.open(load.account(1, client));
            load.pay(client, "first");
        }
        load.longestNanos.set(0);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.parseLong(arguments[3]));
        List<Callable<Long>> payers = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            int number = client;
            payers.add(() -> load.payUntil(number, end));
        }
        System.out.println("begun");
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        long measured = 0;
        try {
            for (Future<Long> payer : threads.invokeAll(payers)) {
                measured += payer.get();
            }
        } finally {
            threads.shutdownNow();
        }
        System.out.println("moved=" + measured);
        load.print(clients);
    }

    /** The account of a client in the partition with this index. */
    private String account(int index, int client) {
        return Slots.idIn(0, index, 2) + ":" + strategy + "-" + client;
    }

    private void open(String account) throws IOException {
        JsonObject body =
                new JsonObject().put("currency", "JPY").put("affinity", true).put("overdraft_limit", "1000000000");
        NodeApi.Response answer = node.send("PUT", "/v1/accounts/" + account, body.encode());
        if (answer.status() != CREATED) {
            throw new IOException("the account " + account + " is not opened: " + answer.body());
        }
    }

    private long payUntil(int client, long end) throws IOException {
        long count = 0;
        while (System.nanoTime() < end) {
            pay(client, "t-" + count);
            count++;
        }
        return count;
    }

    private void pay(int client, String id) throws IOException {
        String body = new JsonObject()
                .put("transaction_id", id)
                .put("from_account", account(0, client))
                .put("to_account", account(1, client))
                .put("amount", "1")
                .put("currency", "JPY")
                .put("strategy", strategy)
                .encode();
        long begin = System.nanoTime();
        NodeApi.Response answer = node.send("POST", "/v1/transfers", body);
        while (answer.status() != OK) {
            if (System.nanoTime() - begin > PATIENCE.toNanos()) {
                throw new IOException("a transfer has not succeeded in a minute: " + answer.body());
            }
            repeated.incrementAndGet();
            LockSupport.parkNanos(PAUSE_NANOS);
            answer = node.send("POST", "/v1/transfers", body);
        }
        longestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
        moved.incrementAndGet();
    }

    private void print(int clients) throws IOException {
        long paid = 0;
        long received = 0;
        for (int client = 0; client < clients; client++) {
            paid -= posted(account(0, client));
            received += posted(account(1, client));
        }
        System.out.println("repeated=" + repeated.get());
        System.out.println("longest_wait_ms=" + TimeUnit.NANOSECONDS.toMillis(longestNanos.get()));
        System.out.println("money_missing=" + (paid - received));
        System.out.println("paid_beyond_answers=" + (paid - moved.get()));
        System.out.println("open=" + read("/v1/audit/in-transit").getLong("total"));
    }

    private long posted(String account) throws IOException {
        return new BigDecimal(read("/v1/accounts/" + account).getString("posted")).longValueExact();
    }

    private JsonObject read(String path) throws IOException {
        NodeApi.Response answer = node.get(path);
        if (answer.status() != OK) {
            throw new IOException(path + " cannot be read: " + answer.body());
        }
        return answer.json();
    }
}
