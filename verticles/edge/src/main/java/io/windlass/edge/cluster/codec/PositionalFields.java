package io.windlass.edge.cluster.codec;

import io.windlass.kernel.endpoint.Endpoint;
import java.util.List;

/**
 * The fields of endpoints whose values 0.4.0 relayed by position. Their hash is still a part of the relayed name of an
 * endpoint, so {@code positional-fields.tsv} never changes.
 */
final class PositionalFields {
    private static final NumberedNames FROZEN = new NumberedNames("positional-fields.tsv");

    private PositionalFields() {}

    /** The names in their order; none for an endpoint that 0.4.0 relayed by name or lacked. */
    static List<String> of(Endpoint<?> endpoint) {
        return FROZEN.name(endpoint.number())
                .filter(names -> !names.isEmpty())
                .map(names -> List.of(names.split(",", -1)))
                .orElse(List.of());
    }
}
