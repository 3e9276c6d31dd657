package io.windlass.perf.bench.load;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The costs of the nodes of a target; none if one is not on this machine. */
public record NodeCosts(List<NodeCost> nodes) {
    static final int WARM_PERCENT = 5;

    NodeCosts since(NodeCosts before) {
        return new NodeCosts(IntStream.range(0, Math.min(nodes.size(), before.nodes.size()))
                .mapToObj(i -> nodes.get(i).since(before.nodes.get(i)))
                .toList());
    }

    double seconds() {
        return nodes.stream().mapToDouble(NodeCost::seconds).sum();
    }

    public double compilersPercent() {
        return 100 * threads("Compiler").mapToDouble(Map.Entry::getValue).sum() / seconds();
    }

    public boolean isWarm() {
        return compilersPercent() < WARM_PERCENT;
    }

    void addTo(Figures figures, long operations) {
        if (nodes.isEmpty()) {
            figures.text("server_cpu_s_per_million", "unknown");
            return;
        }
        Map<String, Double> times = new TreeMap<>();
        times.put("server", seconds());
        times.put("busiest_loop", busiestLoop());

        for (int i = 0; i < nodes.size(); i++) {
            times.put("node" + (i + 1), nodes.get(i).seconds());
            times.put("node" + (i + 1) + "_loop", new NodeCosts(nodes.subList(i, i + 1)).busiestLoop());
            times.merge("busiest_node", nodes.get(i).seconds(), Math::max);
        }
        threads("").forEach(thread -> times.merge(group(thread.getKey()), thread.getValue(), Double::sum));
        times.forEach((name, seconds) -> figures.number(name + "_cpu_s_per_million", seconds * 1e6 / operations));
        double written = nodes.stream().mapToLong(NodeCost::diskBytes).average().orElseThrow();
        figures.number("compilers_percent", compilersPercent()).number("disk_bytes", written / operations);
    }

    private double busiestLoop() {
        return threads("eventloo").mapToDouble(Map.Entry::getValue).max().orElse(0);
    }

    /** Those that have run, and have this in their name, which Linux cuts to 15 letters. */
    private Stream<Map.Entry<String, Double>> threads(String name) {
        return nodes.stream()
                .flatMap(node -> node.threads().entrySet().stream())
                .filter(thread -> thread.getValue() > 0 && thread.getKey().contains(name));
    }

    private static String group(String thread) {
        return "threads"
                + thread.toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", "_").replaceAll("_$", "");
    }
}
