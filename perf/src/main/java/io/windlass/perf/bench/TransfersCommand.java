package io.windlass.perf.bench;

import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.windlass.perf.bench.load.BatchScript;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.BinaryLoad;
import io.windlass.perf.bench.load.Crossing;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Funded;
import io.windlass.perf.bench.load.Ids;
import io.windlass.perf.bench.load.JsonTransfers;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.LoadOptions;
import io.windlass.perf.bench.load.Meters;
import io.windlass.perf.bench.load.NumberedScript;
import io.windlass.perf.bench.load.Script;
import io.windlass.perf.bench.load.Skew;
import io.windlass.perf.bench.load.Stretch;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.SyncProbe;
import io.windlass.perf.bench.load.TargetCredentials;
import io.windlass.perf.bench.load.TargetOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench transfers}. */
@Command(
        name = "transfers",
        description = "Transfers between funded accounts, one in a request or many.",
        mixinStandardHelpOptions = true)
final class TransfersCommand implements Runnable {
    private static final int BATCH_MAX = 8_192;

    /** The partition count of a node that is started for cross-partition transfers. */
    private static final int PARTITIONS = 4;

    private static final double NANOS_PER_SECOND = 1e9;

    @Mixin
    private LoadOptions load;

    @Mixin
    private TargetOption target;

    @Mixin
    private TargetCredentials credentials;

    @Option(names = "--protocol", paramLabel = "http|json-batch|binary", description = "${DEFAULT-VALUE}")
    private String protocol = "http";

    @Option(
            names = "--batch",
            paramLabel = "N",
            description = "transfers in a request of json-batch or binary (${DEFAULT-VALUE}); binary"
                    + " with 1: single ones, which the client gathers")
    private int batch = 1_000;

    @Option(names = "--accounts", paramLabel = "N", description = "${DEFAULT-VALUE}")
    private int accounts = 10_000;

    @Option(
            names = "--skew",
            paramLabel = "uniform|zipf|hot|one",
            description = "one: one account is a side of every transfer (${DEFAULT-VALUE})")
    private String skew = "uniform";

    @Option(
            names = "--ids",
            paramLabel = "random|time|text",
            description = "UUIDs of version 4 or 7, or other texts (${DEFAULT-VALUE})")
    private String ids = "random";

    @Option(names = "--description", description = "each transfer has one")
    private boolean isDescribed;

    @Option(names = "--idempotency-key", description = "each transfer repeats its id in this header")
    private boolean isKeyed;

    @Option(
            names = "--cross",
            paramLabel = "0..1|random",
            description =
                    "the share of transfers between two partitions; random: that of random pairs (${DEFAULT-VALUE})")
    private String cross = "0";

    @Option(names = "--strategy", paramLabel = "saga|tcc", description = "how those are done (${DEFAULT-VALUE})")
    private String strategy = Crossing.SAGA;

    @Option(names = "--partitions", paramLabel = "N", description = "of its own node (1, with --cross 4)")
    private Optional<Integer> partitions = Optional.empty();

    @Option(names = "--count", paramLabel = "N", description = "measure so many transfers, in place of --seconds")
    private long measured;

    @Option(names = "--refusals", paramLabel = "0..1", description = "the share with insufficient funds")
    private double refusals;

    @Option(names = "--spread", description = "connect to all nodes of --target in turn")
    private boolean isSpread;

    @Option(
            names = "--via",
            split = ",",
            paramLabel = "N",
            description = "with --spread, only to the nodes at these places of --target, from 1")
    private List<Integer> via = new ArrayList<>();

    @Override
    public void run() {
        if (measured < 0 || refusals < 0 || refusals > 1) {
            throw new BenchException("--count cannot be negative, and --refusals has to be 0 to 1");
        }
        if (batch < 1 || batch > BATCH_MAX) {
            throw new BenchException("--batch is " + batch + ", it has to be 1 to " + BATCH_MAX);
        }
        if (isTcc() && isBinary() && batch == 1) {
            throw new BenchException("--strategy tcc needs --batch 2 or more on the binary port");
        }
        if (isBinary() && (isDescribed || isSpread || ids.equalsIgnoreCase("text"))) {
            throw new BenchException("--description, --spread and --ids text need --protocol http or json-batch");
        }
        if (isKeyed && !protocol.equals("http")) {
            throw new BenchException("--idempotency-key needs --protocol http");
        }
        if (!via.isEmpty() && !isSpread) {
            throw new BenchException("--via needs --spread");
        }
        int count = partitions.orElse(Crossing.of(cross, strategy, PARTITIONS).share() > 0 ? PARTITIONS : 1);
        target.measure(
                this::measure,
                () -> count == 1 ? Subject.start() : Subject.start("groups.money.partitions=" + count),
                credentials);
    }

    private Figures measure(Subject subject) {
        JsonObject money = subject.money();
        Crossing crossing = Crossing.of(cross, strategy, money.getInteger("partitions"));
        long begin = System.nanoTime();
        Funded funded =
                Funded.at(subject, accounts, Skew.valueOf(skew.toUpperCase(Locale.ROOT)), Ids.of(ids), crossing);
        double setUpSeconds = (System.nanoTime() - begin) / NANOS_PER_SECOND;
        funded.refuse(refusals);
        Meters before = Meters.of(subject);
        Stretch stretch = isBinary() ? binary(subject, funded) : http(subject, funded.transfers());
        Meters logged = Meters.of(subject).since(before);
        Figures figures = new Figures();
        stretch.addTo(figures, "transfers_per_s");
        if (measured == 0) {
            Histogram syncs = SyncProbe.measure(subject.directory());
            figures.micros("fdatasync_p50_us", syncs, 50).micros("fdatasync_p999_us", syncs, 99.9);
        }
        if (load.isPaced()) {
            Histogram paced = SyncProbe.measurePaced(subject.directory(), load.seconds);
            figures.micros("fdatasync_paced_p999_us", paced, 99.9);
        }
        stretch.addCostTo(figures);
        figures.number("bytes_per_transfer", logged.bytesPerEvent() * crossing.eventsPerTransfer())
                .number("allocated_bytes", logged.allocatedPerEvent() * crossing.eventsPerTransfer())
                .text("durability", money.getString("durability"))
                .jdk()
                .number("partitions", money.getInteger("partitions"))
                .number("cross_share", crossing.share())
                .text("refusal_share", Double.toString(refusals))
                .text("strategy", strategy)
                .number("transfers_per_frame", logged.eventsPerFrame() / crossing.eventsPerTransfer())
                .text("protocol", protocol)
                .number("batch", perRequest())
                .number("accounts", accounts)
                .number("set_up_s", setUpSeconds);
        subject.addMemoryTo(figures);
        return figures;
    }

    private Stretch http(Subject subject, JsonTransfers transfers) {
        Script script = script(transfers);
        List<SocketAddress> nodes = isSpread ? chosen(subject.addresses()) : List.of(subject.address());
        try (Load line = Load.connect(subject, nodes, load.connections, load.inFlight)) {
            return Stretch.run((pace, nanos) -> line.run(script, pace, nanos), load, perRequest(), subject, measured);
        }
    }

    private List<SocketAddress> chosen(List<SocketAddress> nodes) {
        if (via.stream().anyMatch(place -> place < 1 || place > nodes.size())) {
            throw new BenchException("--via is " + via + ", each has to be 1 to " + nodes.size());
        }
        return via.isEmpty()
                ? nodes
                : via.stream().map(place -> nodes.get(place - 1)).toList();
    }

    private Stretch binary(Subject subject, Funded funded) {
        try (BinaryLoad line = new BinaryLoad(funded, batch, load.connections, load.inFlight)) {
            return Stretch.run(line, load, perRequest(), subject, measured);
        }
    }

    private int perRequest() {
        return isBatch() || isBinary() ? batch : 1;
    }

    private Script script(JsonTransfers transfers) {
        if (isDescribed) {
            transfers.describe();
        }
        return isBatch()
                ? new BatchScript((out, number) -> transfers.write(out), batch, Long.MAX_VALUE)
                : isKeyed ? NumberedScript.keyedTransfers(transfers::next) : NumberedScript.transfers(transfers::next);
    }

    private boolean isTcc() {
        return !strategy.equals(Crossing.SAGA);
    }

    private boolean isBinary() {
        return protocol.equals("binary");
    }

    private boolean isBatch() {
        return switch (protocol) {
            case "http", "binary" -> false;
            case "json-batch" -> true;
            default -> throw new BenchException("--protocol is " + protocol + "; see --help");
        };
    }
}
