package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * One kind of request that is served.
 *
 * @param key its number
 * @param oldest the first version that is served
 * @param newest the last one
 * @param scope what a key must be allowed to do, empty if no key is needed
 * @param server serves it
 */
record WireApi(ApiKeys key, int oldest, int newest, Optional<Endpoint.Scope> scope, Consumer<WireCall> server) {
    static WireApi of(ApiKeys key, int oldest, int newest, Endpoint.Scope scope, Consumer<WireCall> server) {
        return new WireApi(key, oldest, newest, Optional.of(scope), server);
    }

    boolean has(int version) {
        return oldest <= version && version <= newest;
    }
}
