package io.windlass.edge.request;

import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Published;
import java.util.Arrays;
import java.util.List;

/**
 * A request to an endpoint before its fields were converted.
 *
 * @param raws the values in the order of the endpoint's fields, with null for absent ones
 */
record EndpointOrigin(Endpoint<?> endpoint, Principal caller, List<Object> raws) implements Origin {
    static Origin of(Endpoint<?> endpoint, Principal caller, Object[] raws) {
        return new EndpointOrigin(endpoint, caller, Arrays.asList(raws.clone()));
    }

    @Override
    public Read<Call> read(Published published) {
        return new RequestReader(endpoint, published)
                .relayed(caller, raws.toArray())
                .then(request -> Read.good(new Call(endpoint.verb(), request)));
    }
}
