package io.windlass.edge.request;

import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Published;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A request to an endpoint before its fields were converted.
 *
 * @param raws the values in the order of the endpoint's fields, with null for absent ones
 */
record EndpointOrigin(Endpoint<?> endpoint, Principal caller, List<Object> raws) implements Origin {
    /** The list of seasons has no cursor in format 3, so an absent one is left out between nodes. */
    private static final int SEASONS = 210;

    private static final int SEASONS_CURSOR_INDEX = 2;

    static Origin of(Endpoint<?> endpoint, Principal caller, Object[] raws) {
        List<Object> sent = Arrays.asList(raws.clone());
        if (endpoint.number() == SEASONS && raws[SEASONS_CURSOR_INDEX] == null) {
            sent = new ArrayList<>(sent);
            sent.remove(SEASONS_CURSOR_INDEX);
        }
        return new EndpointOrigin(endpoint, caller, sent);
    }

    @Override
    public Read<Call> read(Published published) {
        RequestReader reader = new RequestReader(endpoint, published);
        List<Object> values = new ArrayList<>(raws);
        if (endpoint.number() == SEASONS && values.size() < reader.fieldCount()) {
            values.add(SEASONS_CURSOR_INDEX, null);
        }
        return reader.relayed(caller, values.toArray()).then(request -> Read.good(new Call(endpoint.verb(), request)));
    }
}
