package io.windlass.edge.request;

import io.windlass.edge.cluster.codec.PositionalFields;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Published;
import java.util.ArrayList;
import java.util.List;

/** A {@link RawRequest} as 0.4.0 relays it: without the names of its fields. This build only receives it. */
record EndpointOrigin(Endpoint<?> endpoint, Principal caller, List<Object> raws) implements Origin {
    /** The same request with names: the released fields of the endpoint, then those that every read has. */
    RawRequest named() {
        List<String> names = new ArrayList<>(PositionalFields.of(endpoint));
        names.addAll(List.of(Freshness.CONSISTENCY.name(), Freshness.SEEN.name()));
        return new RawRequest(endpoint, caller, names, raws);
    }

    @Override
    public Read<Call> read(Published published) {
        return named().read(published);
    }
}
