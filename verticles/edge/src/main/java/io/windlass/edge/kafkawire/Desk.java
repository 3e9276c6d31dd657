package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups.GroupState;
import io.windlass.kernel.spi.queue.TopicCatalog.TopicState;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/**
 * Gives access to the feature that has topics. Any event loop.
 *
 * @param feature the feature that owns the topics
 * @param broker its broker operations
 * @param service executes the requests
 */
record Desk<S>(Feature<S> feature, Broker<S> broker, RunService service, WireNodes nodes, int transactionMillisMax) {
    /** The answer of a plan, with the last list that it gave to its receiver; empty if it gave none. */
    record Collected<T>(Answer answer, List<T> items) {}

    /** The cluster as the client of {@code call} can reach it. */
    WireNodes.Reachable reachable(WireCall call) {
        return nodes.from(call.session().reached());
    }

    /** Submits commands to be decided independently; those that failed to parse are refused. */
    void submitAll(List<Read<Verb.Intent<S>>> intents, Consumer<List<Reply>> onReplies) {
        if (intents.isEmpty()) {
            onReplies.accept(List.of());
        } else {
            service.submitAll(feature, intents, onReplies);
        }
    }

    Future<Answer> submit(Verb.Intent<S> intent) {
        return Future.future(done -> submitAll(
                List.of(Read.good(intent)),
                replies -> done.complete(replies.get(0).answer())));
    }

    Future<Answer> run(Plan<S> plan) {
        return Future.future(done -> service.run(feature, plan, reply -> done.complete(reply.answer())));
    }

    /** Asks the newest rows, which must include what the client learned elsewhere. */
    Future<Answer> ask(Verb.Inquiry<S> inquiry) {
        return Future.future(done -> service.askAll(
                feature,
                List.of(Read.good(inquiry)),
                Freshness.NEWEST,
                replies -> done.complete(replies.get(0).answer())));
    }

    /** Runs a plan that has a receiver. */
    <T> Future<Collected<T>> collect(Function<Consumer<List<T>>, Plan<S>> plan) {
        AtomicReference<List<T>> last = new AtomicReference<>(List.of());
        return run(plan.apply(last::set)).map(answer -> new Collected<>(answer, last.get()));
    }

    /** Like {@link #collect}, and fails with the {@code error} of a refusal. */
    <T> Future<List<T>> read(Function<Consumer<List<T>>, Plan<S>> plan, Function<Answer, Errors> error) {
        return collect(plan).map(found -> {
            error.apply(found.answer).maybeThrow();
            return found.items;
        });
    }

    /** Those of the named topics that exist and that the client may see, by name. */
    Future<Map<String, TopicState>> topics(WireCall call, List<String> names) {
        List<String> wanted = names.stream().distinct().toList();
        return wanted.isEmpty()
                ? Future.succeededFuture(Map.of())
                : visibleTopics(call, wanted)
                        .map(found -> found.stream().collect(Collectors.toMap(TopicState::name, one -> one)));
    }

    /** The topics that the client may see: the named ones, or all if there are no names. */
    Future<List<TopicState>> visibleTopics(WireCall call, List<String> names) {
        return this.<TopicState>read(found -> broker.topics(call.tenant(), names, found), WireErrors::of)
                .map(found -> found.stream()
                        .filter(topic -> call.maySee(topic.name()))
                        .toList());
    }

    /** The named groups, or all if there are no names. */
    Future<List<GroupState>> groups(WireCall call, List<String> names) {
        return read(found -> broker.groups(call.tenant(), names, found), WireErrors::ofGroup);
    }

    /** Runs a step for one item after another, since a request may have any number. A failure ends it. */
    static <T, R> Future<Void> inTurn(List<T> items, Function<T, Future<R>> step) {
        return Future.future(done -> inTurn(items, 0, step, done));
    }

    private static <T, R> void inTurn(List<T> items, int index, Function<T, Future<R>> step, Promise<Void> done) {
        if (index == items.size()) {
            done.complete();
            return;
        }
        step.apply(items.get(index))
                .andThen(result -> {
                    if (result.succeeded()) {
                        inTurn(items, index + 1, step, done);
                    }
                })
                .onFailure(done::tryFail);
    }
}
