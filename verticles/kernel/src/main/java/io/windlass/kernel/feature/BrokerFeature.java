package io.windlass.kernel.feature;

import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;

/** A feature that serves the Kafka protocol. A node has one at most. */
public interface BrokerFeature<S> extends Feature<S> {
    Broker<S> broker(SharedTable.Source tables);

    /** Its parts that lookups hold, and of which each node has its own, such as a memory pool. */
    List<Object> nodeParts();
}
