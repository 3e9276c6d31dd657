package io.windlass.perf.bench.load;

import java.util.HashMap;
import java.util.Map;

/**
 * The processor time and disk writes of a node's process.
 *
 * @param seconds its processor time
 * @param diskBytes the bytes that it has written to disks
 * @param threads the processor seconds of its threads, by id and name
 */
public record NodeCost(double seconds, long diskBytes, Map<String, Double> threads) {
    NodeCost since(NodeCost before) {
        Map<String, Double> used = new HashMap<>(threads);
        used.replaceAll((thread, now) -> now - before.threads.getOrDefault(thread, 0.0));
        return new NodeCost(seconds - before.seconds, diskBytes - before.diskBytes, used);
    }
}
