package io.windlass.edge.kafkawire;

import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** A topic always has the replicas of its logs, whatever a client asks for. */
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

    private boolean exceedsMajority(TopicCatalog.Edit edit) {
        String value = edit.value().strip();
        return edit.name().equals(TopicCatalog.MIN_IN_SYNC)
                && value.matches("\\+?[0-9]{1,18}")
                && Long.parseLong(value) > majority();
    }

    /** Lowers {@code min.insync.replicas} to the replicas that really acknowledge a message. */
    TopicCatalog.Edit lowered(TopicCatalog.Edit edit) {
        return exceedsMajority(edit)
                ? new TopicCatalog.Edit(edit.name(), edit.operation(), Integer.toString(majority()))
                : edit;
    }
}
