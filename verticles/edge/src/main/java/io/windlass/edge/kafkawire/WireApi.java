package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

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
    /** A request whose data is a {@code T}. A failure of {@code handler} refuses the whole request. */
    @SuppressWarnings("unchecked")
    static <T extends ApiMessage> WireApi of(
            ApiKeys key,
            int oldest,
            int newest,
            Endpoint.Scope scope,
            BiFunction<WireCall, T, Future<ApiMessage>> handler) {
        return new WireApi(
                key,
                oldest,
                newest,
                Optional.of(scope),
                call -> handler.apply(call, (T) call.data(ApiMessage.class))
                        .onComplete(
                                response -> WireCall.attempt(List.of(call), () -> call.answer(response)),
                                why -> WireCall.fail(List.of(call), why)));
    }

    /** A request that this node answers without asking a partition. */
    static WireApi local(
            ApiKeys key, int oldest, int newest, Endpoint.Scope scope, Function<WireCall, ApiMessage> handler) {
        return new WireApi(key, oldest, newest, Optional.of(scope), call -> call.answer(handler.apply(call)));
    }

    boolean has(int version) {
        return oldest <= version && version <= newest;
    }
}
