package io.windlass.edge.cluster.codec;

import io.windlass.kernel.endpoint.Endpoint;
import java.util.List;

/**
 * The fields that endpoints have in 0.3.0, which relays their values by position. {@code format-3-fields.tsv} never
 * changes.
 */
public final class Format3Fields {
    private static final NumberedNames FROZEN = new NumberedNames("format-3-fields.tsv");

    private Format3Fields() {}

    /** The names in their order; none for an endpoint that 0.3.0 does not relay. */
    public static List<String> of(Endpoint<?> endpoint) {
        return FROZEN.name(endpoint.number())
                .filter(names -> !names.isEmpty())
                .map(names -> List.of(names.split(",", -1)))
                .orElse(List.of());
    }
}
