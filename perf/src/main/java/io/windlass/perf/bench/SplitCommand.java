package io.windlass.perf.bench;

import io.vertx.core.json.JsonObject;
import io.windlass.perf.bench.load.BenchAccounts;
import io.windlass.perf.bench.load.BinaryLoad;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.RequestRate;
import io.windlass.perf.bench.load.Subject;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench split}. */
@Command(
        name = "split",
        description = "Splits the one partition of a node while a client pays, and tells its longest wait.",
        mixinStandardHelpOptions = true)
final class SplitCommand implements Runnable {
    private static final int BATCH = 1_024;
    private static final int CONNECTIONS = 4;
    private static final int PAYMENTS_AROUND = 2_000;
    private static final double NANOS_PER_MILLI = 1e6;

    @Option(names = "--accounts", paramLabel = "N", description = "${DEFAULT-VALUE}")
    private int accounts = 1_000_000;

    @Option(names = "--history", paramLabel = "N", description = "transfers before the split (${DEFAULT-VALUE})")
    private long history = 1_000_000;

    private long longestNanos;

    @Override
    public void run() {
        try (Subject subject = Subject.start()) {
            Funded funded = Funded.at(subject, accounts);
            try (BinaryLoad line = new BinaryLoad(funded, BATCH, CONNECTIONS, 1)) {
                for (long done = 0; done < history; ) {
                    done += line.run(RequestRate.MAX, TimeUnit.SECONDS.toNanos(1))
                            .accepted();
                }
            }
            measure(subject, funded.accounts()).print(System.out);
        }
    }

    private Figures measure(Subject subject, BenchAccounts funded) {
        IntStream.range(0, PAYMENTS_AROUND).forEach(turn -> pay(subject, funded));
        long events = subject.sequence();
        long parentBytes = subject.tableBytes();
        longestNanos = 0;
        subject.send("POST", "/v1/cluster/partitions", "{\"group\":\"money\",\"count\":2}");
        while (subject.money().getInteger("partitions") == 1) {
            pay(subject, funded);
        }
        IntStream.range(0, PAYMENTS_AROUND).forEach(turn -> pay(subject, funded));
        return new Figures()
                .number("accounts", accounts)
                .number("events", events)
                .number("longest_wait_ms", longestNanos / NANOS_PER_MILLI)
                .number("parent_table_bytes", parentBytes)
                .number("child_table_share", subject.meterMax("windlass_table_bytes") / parentBytes)
                .jdk();
    }

    private void pay(Subject subject, BenchAccounts funded) {
        int payer = ThreadLocalRandom.current().nextInt(accounts - 1);
        JsonObject transfer = JsonObject.of(
                "from_account",
                funded.customer(payer),
                "to_account",
                funded.customer(payer + 1),
                "amount",
                "0.01",
                "currency",
                "USD",
                "transaction_id",
                UUID.randomUUID().toString());
        long begin = System.nanoTime();
        subject.send("POST", "/v1/transfers", transfer.encode());
        longestNanos = Math.max(longestNanos, System.nanoTime() - begin);
    }
}
