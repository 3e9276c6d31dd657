package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.partition.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
record AdminItems<T>(WireCall call, List<T> items, Function<T, String> name, boolean isDry) {
    /**
     * Runs the plan of each item.
     *
     * @param plan may refuse its item with an {@link ApiException}
     * @param then takes the errors in the order of the items
     */
    <S> void run(Desk<S> desk, Function<T, Plan<S>> plan, Consumer<List<ApiError>> then) {
        Map<String, Long> uses = items.stream().collect(Collectors.groupingBy(name, Collectors.counting()));
        List<ApiError> errors = new ArrayList<>(Collections.nCopies(items.size(), ApiError.NONE));
        Map<Integer, Plan<S>> plans = new TreeMap<>();
        for (int i = 0; i < items.size(); i++) {
            try {
                check(name.apply(items.get(i)), uses);
                plans.put(i, plan.apply(items.get(i)));
            } catch (ApiException refused) {
                errors.set(i, ApiError.fromThrowable(refused));
            }
        }
        desk.runAll(List.copyOf(plans.values()), replies -> {
            Iterator<Reply> next = replies.iterator();
            plans.keySet()
                    .forEach(i -> errors.set(i, WireErrors.ofAdmin(next.next().answer())));
            List<String> recorded = isDry
                    ? List.of()
                    : plans.keySet().stream().map(items::get).map(name).toList();
            call.record(recorded, replies, () -> then.accept(errors));
        });
    }

    private void check(String named, Map<String, Long> uses) {
        if (!call.principal().may(WireAccess.QUEUE, Scope.OPERATE, named)) {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        if (uses.get(named) > 1) {
            throw Errors.INVALID_REQUEST.exception("the request names " + named + " twice");
        }
    }

    /** The result for each item. */
    <R> List<R> results(List<ApiError> errors, BiFunction<T, ApiError, R> result) {
        return IntStream.range(0, items.size())
                .mapToObj(i -> result.apply(items.get(i), errors.get(i)))
                .toList();
    }
}
