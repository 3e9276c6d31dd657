package io.windlass.edge.request;

import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Published;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A request to an endpoint before its fields were converted. It has their names, so an endpoint can gain fields.
 *
 * @param raws the values in the order of the names, with null for absent ones
 */
record RawRequest(Endpoint<?> endpoint, Principal caller, List<String> names, List<Object> raws) implements Origin {
    /** Copies the values, which the reader converts in place. */
    static Origin of(Endpoint<?> endpoint, Principal caller, List<String> names, Object[] raws) {
        return new RawRequest(endpoint, caller, names, Arrays.asList(raws.clone()));
    }

    @Override
    public Read<Call> read(Published published) {
        RequestReader reader = new RequestReader(endpoint, published);
        Optional<String> unknown = outside(reader.names());
        if (unknown.isPresent()) {
            return new Read.Bad<>(RequestReader.unknownField(unknown.get()));
        }
        return reader.relayed(caller, values(reader.names()).toArray())
                .then(request -> Read.good(new Call(endpoint.verb(), request)));
    }

    /** A field that has a value and is not among {@code known}. */
    private Optional<String> outside(List<String> known) {
        return names.stream()
                .filter(name -> !known.contains(name) && value(name) != null)
                .findFirst();
    }

    private List<Object> values(List<String> order) {
        return order.stream().map(this::value).toList();
    }

    private Object value(String name) {
        int index = names.indexOf(name);
        return index >= 0 && index < raws.size() ? raws.get(index) : null;
    }
}
