package io.windlass.perf.fetches;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The rounds of {@code perf/fetches}, which starts both brokers and explains the options. */
public final class FetchesMain implements Callable<Integer> {
    /** A read of the quiet topic is short, so it takes more of them to warm up. */
    private static final int QUIET_WARMUPS = 20;

    @Parameters(index = "0")
    private int nodePort;

    @Parameters(index = "1")
    private long nodePid;

    @Parameters(index = "2")
    private int kafkaPort;

    @Parameters(index = "3")
    private long kafkaPid;

    @Option(names = "--messages", defaultValue = "150000")
    private int messages;

    @Option(names = "--every", defaultValue = "100")
    private int every;

    @Option(names = "--warmup", defaultValue = "50")
    private int warmupSeconds;

    @Option(names = "--rounds", defaultValue = "5")
    private int rounds;

    private final Map<String, List<Double>> figures = new LinkedHashMap<>();

    private FetchesMain() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new FetchesMain()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        MeasuredBroker node = new MeasuredBroker(nodePort, nodePid);
        MeasuredBroker kafka = new MeasuredBroker(kafkaPort, kafkaPid);
        warmUp(List.of(node, kafka));
        for (int round = 1; round <= rounds; round++) {
            System.out.println("round=" + round);
            node.write(messages, every);
            kafka.write(messages, every);
            compare("partitions", MeasuredBroker.BUSY, node, kafka);
            compare("quiet", MeasuredBroker.QUIET, node, kafka);
        }
        figures.forEach((name, values) ->
                print("median_" + name, values.stream().sorted().toList().get(rounds / 2)));
        return 0;
    }

    private void warmUp(List<MeasuredBroker> brokers) throws IOException, ExecutionException, InterruptedException {
        for (MeasuredBroker broker : brokers) {
            broker.write(messages, every);
        }
        long end = System.nanoTime() + Duration.ofSeconds(warmupSeconds).toNanos();
        while (System.nanoTime() < end) {
            for (MeasuredBroker broker : brokers) {
                broker.read(MeasuredBroker.BUSY);
                for (int i = 0; i < QUIET_WARMUPS; i++) {
                    broker.read(MeasuredBroker.QUIET);
                }
            }
        }
    }

    private void compare(String name, List<TopicPartition> partitions, MeasuredBroker node, MeasuredBroker kafka)
            throws IOException, InterruptedException {
        node.rest();
        double here = node.read(partitions);
        kafka.rest();
        double there = kafka.read(partitions);
        note(name + "_cpu_ms_per_mb", here);
        note("kafka_" + name + "_cpu_ms_per_mb", there);
        note(name + "_ratio", here / there);
    }

    private void note(String name, double value) {
        figures.computeIfAbsent(name, first -> new ArrayList<>()).add(value);
        print(name, value);
    }

    private static void print(String name, double value) {
        System.out.printf(Locale.ROOT, "%s=%.2f%n", name, value);
    }
}
