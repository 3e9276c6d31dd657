package io.windlass.edge.request;

import io.windlass.edge.cluster.codec.Format3Fields;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Published;
import java.util.ArrayList;
import java.util.List;

/** A {@link RawRequest} as 0.3.0 relays it: without the names of its fields. */
record EndpointOrigin(Endpoint<?> endpoint, Principal caller, List<Object> raws) implements Origin {
    /** The released fields of the endpoint, then those that every read has. */
    static List<String> names(Endpoint<?> endpoint) {
        List<String> names = new ArrayList<>(Format3Fields.of(endpoint));
        names.addAll(List.of(Freshness.CONSISTENCY.name(), Freshness.SEEN.name()));
        return names;
    }

    @Override
    public Read<Call> read(Published published) {
        return new RawRequest(endpoint, caller, names(endpoint), raws).read(published);
    }
}
