package io.windlass.edge.cluster.relay;

import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Published;
import java.util.Optional;

/**
 * A client's request as a record of plain data, from which any node reads the same operation. The
 * node that received it has checked the caller's rights.
 */
public interface Origin {
    /** A request that can be relayed to another node. */
    interface Relayable {
        /** Empty if the request has been relayed already. */
        Optional<Origin> origin();
    }

    /** An operation with its request. */
    record Call(Verb<?> verb, Request request) {}

    /** Reads the request with the shared tables of the node that serves it. */
    Read<Call> read(Published published);

    /** Whether the answer's document must keep its class, because a page is made of it. */
    default boolean keepsDocument() {
        return false;
    }

    /** The origin of any request, if it has one. */
    static Optional<Origin> of(Request request) {
        return request instanceof Relayable relayable ? relayable.origin() : Optional.empty();
    }
}
