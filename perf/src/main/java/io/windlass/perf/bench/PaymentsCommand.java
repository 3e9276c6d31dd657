package io.windlass.perf.bench;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Http;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.LoadOptions;
import io.windlass.perf.bench.load.RequestRate;
import io.windlass.perf.bench.load.Script;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Tally;
import io.windlass.perf.bench.load.TargetOption;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench payments}. */
@Command(
        name = "payments",
        description = "Payments with the sandbox: opened, paid, confirmed and booked in the ledger.",
        mixinStandardHelpOptions = true)
final class PaymentsCommand implements Runnable {
    private static final String BALANCE = "/v1/accounts/payments:pending:bench/balance";
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(120);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The ledger catches up after this many, so that unfinished payments do not pile up. */
    private static final int PAYMENTS_AT_ONCE = 2_000;

    @Mixin
    private LoadOptions load;

    @Mixin
    private TargetOption target;

    @Option(
            names = "--memory-after",
            paramLabel = "N",
            description = "instead of a rate: the tables after N payments, against after a tenth")
    private int memoryAfter;

    @Override
    public void run() {
        target.measure(memoryAfter > 0 ? this::memory : this::measure);
    }

    private Figures memory(Subject subject) {
        addSeller(subject);
        try (Load line = Load.connect(subject, load.connections, load.inFlight)) {
            long start = System.nanoTime();
            long first = tableBytesAfter(line, subject, memoryAfter / 10);
            long last = tableBytesAfter(line, subject, memoryAfter - memoryAfter / 10);
            Figures figures = new Figures()
                    .number("payments", booked(subject))
                    .number("seconds", (System.nanoTime() - start) / 1e9)
                    .number("table_bytes_after_a_tenth", first)
                    .number("ratio", (double) last / first);
            subject.cpuSeconds().ifPresent(cpu -> figures.number("server_cpu_s", cpu));
            subject.addMemoryTo(figures);
            return figures;
        }
    }

    private static long tableBytesAfter(Load line, Subject subject, int payments) {
        long before = booked(subject);
        for (int left = payments; left > 0; left -= PAYMENTS_AT_ONCE) {
            int count = Math.min(left, PAYMENTS_AT_ONCE);
            if (line.all(new Buyers(count)).accepted() != count) {
                throw new BenchException("the node has refused payments");
            }
            before += count;
            awaitBooked(subject, before);
        }
        LockSupport.parkNanos(REST_NANOS);
        return subject.tableBytes();
    }

    private static void awaitBooked(Subject subject, long count) {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (booked(subject) < count) {
            if (System.nanoTime() - end > 0) {
                throw new BenchException("the ledger lacks payments that were paid");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static void addSeller(Subject subject) {
        subject.send("PUT", "/v1/sellers/bench", "{\"name\":\"Bench\",\"currency\":\"USD\"}");
    }

    private Figures measure(Subject subject) {
        addSeller(subject);
        try (Load line = Load.connect(subject, load.connections, load.inFlight)) {
            long before = booked(subject);
            do {
                round(line, subject, load.warmup);
            } while (booked(subject) - before < load.seen);
            return round(line, subject, load.seconds).jdk();
        }
    }

    /** The clock runs until the ledger has the last payment, so a backlog lowers the rate. */
    private Figures round(Load line, Subject subject, int seconds) {
        long before = booked(subject);
        Optional<Double> cpuBefore = subject.cpuSeconds();
        long start = System.nanoTime();
        Tally tally =
                line.run(new Buyers(Long.MAX_VALUE), RequestRate.of(load.rate, 1), TimeUnit.SECONDS.toNanos(seconds));
        awaitBooked(subject, before + tally.accepted());
        double elapsed = (System.nanoTime() - start) / 1e9;
        Figures figures = new Figures()
                .number("payments_per_s", tally.accepted() / elapsed)
                .outcomes(tally)
                .number("seconds", elapsed);
        cpuBefore
                .flatMap(first -> subject.cpuSeconds().map(last -> last - first))
                .ifPresent(cpu ->
                        figures.number("server_cpu_s_per_thousand", cpu * 1_000 / Math.max(1, tally.accepted())));
        return figures.latencies(tally.latencies());
    }

    /** The number of payments in the ledger: each is one dollar. */
    private static long booked(Subject subject) {
        return new BigDecimal(new JsonObject(subject.get(BALANCE)).getString("posted")).longValueExact();
    }

    /** Opens payments and pays each as soon as it is open. Only the second request counts. */
    private static final class Buyers implements Script {
        private static final int CREATED = 201;
        private static final String PAYMENT = """
                {"payment_id":"ID","buyer":"u1","return_url":"https://shop.example/thanks",
                "orders":[{"order_id":"ID","seller_id":"bench","amount":"1","currency":"USD"}]}""";

        private final String prefix = System.currentTimeMillis() + "-";
        private final ArrayDeque<String> unpaid = new ArrayDeque<>();
        private final long count;
        private long opened;

        Buyers(long count) {
            this.count = count;
        }

        @Override
        public boolean hasNext() {
            return opened < count || !unpaid.isEmpty();
        }

        @Override
        public Buffer next() {
            if (unpaid.isEmpty()) {
                return Http.request("POST", "/v1/payments", PAYMENT.replace("ID", prefix + opened++));
            }
            return Http.request("POST", "/sandbox/payments/" + unpaid.remove() + "/pay", "{\"card\":\"pays\"}");
        }

        @Override
        public void answered(int status, byte[] bytes, int from, int to, Tally tally) {
            if (status == CREATED) {
                String body = new String(bytes, from, to - from, StandardCharsets.UTF_8);
                unpaid.add(new JsonObject(body).getString("payment_id"));
            } else {
                tally.count(status);
            }
        }
    }
}
