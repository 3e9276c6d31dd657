package io.windlass.edge.cluster.codec;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.BrokerFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PageFeature;
import io.windlass.kernel.feature.RespFeature;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.RespCommand;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The objects that every node has for itself, so that a value names them and does not copy them.
 * Immutable.
 */
final class NodeParts {
    private final Map<String, Object> byName = new HashMap<>();
    private final IdentityHashMap<Object, String> declared = new IdentityHashMap<>();

    NodeParts(List<Feature<?>> features) {
        for (Feature<?> feature : features) {
            List<Object> own = feature instanceof BrokerFeature<?> broker ? broker.nodeParts() : List.of();
            List<?> commands = feature instanceof RespFeature<?> resp ? resp.respCommands() : List.of();
            for (int i = 0; i < own.size(); i++) {
                declared.put(own.get(i), "part " + i + " of " + feature.name());
            }
            Stream.<List<?>>of(List.of(feature), own, feature.endpoints(), PageFeature.pagesOf(feature), commands)
                    .flatMap(List::stream)
                    .forEach(part -> byName.put(name(part).orElseThrow(), part));
        }
    }

    /** Empty if the value is no such object. */
    Optional<String> name(Object value) {
        if (value instanceof Feature<?> feature) {
            return Optional.of("feature " + feature.name());
        }
        if (value instanceof Endpoint<?> endpoint) {

            return Optional.of("endpoint "
                    + endpoint.number()
                    + " "
                    + PositionalFields.of(endpoint).hashCode());
        }
        if (value instanceof Page<?> page) {
            return Optional.of(page.method() + " " + page.path());
        }
        return value instanceof RespCommand<?> command
                ? Optional.of("command " + command.name())
                : Optional.ofNullable(declared.get(value));
    }

    Object find(String name) {
        return Optional.ofNullable(byName.get(name)).orElseThrow(() -> new UnknownValueException(name));
    }
}
