package io.windlass.edge.kafkawire;

import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** A topic always has the replicas of its logs. A new one may ask for more; a change may not. */
record Replication(WireNodes.Reachable nodes) {

    int replicas() {
        return nodes.replicas();
    }

    /** The replicas that have a message when it is acknowledged. */
    int majority() {
        return replicas() / 2 + 1;
    }

    /** Checks a replication factor; -1 asks for the default. */
    void checkFactor(int factor) {
        if (factor == 0 || factor < -1) {
            throw Errors.INVALID_REPLICATION_FACTOR.exception("the replication factor must be positive, or -1");
        }
    }

    void checkAssignment(List<Integer> brokers) {
        if (!nodes.logs().stream().allMatch(log -> log.replicas().containsAll(brokers))) {
            throw Errors.INVALID_REPLICA_ASSIGNMENT.exception(
                    "the brokers " + brokers + " do not have all logs of the queue: assign no replicas");
        }
    }

    boolean exceedsMajority(TopicCatalog.Edit edit) {
        String value = edit.value().strip();
        return edit.name().equals(TopicCatalog.MIN_IN_SYNC)
                && value.matches("\\+?[0-9]{1,18}")
                && Long.parseLong(value) > majority();
    }

    void check(List<TopicCatalog.Edit> edits) {
        for (TopicCatalog.Edit edit : edits) {
            if (exceedsMajority(edit)) {
                throw Errors.INVALID_CONFIG.exception(edit.name()
                        + " can be at most "
                        + majority()
                        + ": a message is acknowledged when most replicas have it");
            }
        }
    }
}
