package io.windlass.edge.kafkawire;

import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Plan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * The items of an administrative request. They run side by side, each has an outcome of its own,
 * and the audit trail records those that were tried.
 *
 * @param name gives the topic or group of an item, for which the key needs {@code queue:operate}
 * @param isDry whether the client only wants them checked
 */
record AdminItems<T>(WireCall call, Collection<T> items, Function<T, String> name, boolean isDry) {
    /**
     * Runs the plan of each item; the results have the order of the items.
     *
     * @param plan may refuse its item with an {@link ApiException}
     */
    <S, R> Future<List<R>> run(Desk<S> desk, Function<T, Plan<S>> plan, BiFunction<T, ApiError, R> result) {
        Map<String, Long> uses = items.stream().collect(Collectors.groupingBy(name, Collectors.counting()));
        List<Future<R>> results = new ArrayList<>();
        for (T item : items) {
            try {
                check(name.apply(item), uses);
                results.add(desk.run(plan.apply(item))
                        .compose(answer ->
                                isDry ? Future.succeededFuture(answer) : call.record(name.apply(item), answer))
                        .map(answer -> result.apply(item, WireErrors.ofAdmin(answer))));
            } catch (ApiException refused) {
                results.add(Future.succeededFuture(result.apply(item, ApiError.fromThrowable(refused))));
            }
        }
        return Future.all(results).map(CompositeFuture::list);
    }

    private void check(String named, Map<String, Long> uses) {
        if (!call.may(Scope.OPERATE, named)) {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        if (uses.get(named) > 1) {
            throw Errors.INVALID_REQUEST.exception("the request names " + named + " twice");
        }
    }
}
