package io.windlass.metrics.scrape;

import io.windlass.base.wire.Hashes;
import io.windlass.metrics.promql.series.Labels;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The targets of one node among others, by rendezvous hashing: a node that comes or goes moves only its own. Nodes
 * that do not reach each other scrape a target twice, and leave none out.
 */
public record TargetShare(String node, List<String> nodes) {
    static final TargetShare ALL = new TargetShare("", List.of());

    boolean has(Labels target) {
        long own = weight(node, target);
        return nodes.stream().allMatch(other -> weight(other, target) <= own);
    }

    private static long weight(String node, Labels target) {
        byte[] both = (node + target).getBytes(StandardCharsets.UTF_8);
        return Hashes.hash64(both, 0, both.length);
    }
}
