package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Gives access to the feature that has topics. Any event loop.
 *
 * @param feature the feature that owns the topics
 * @param broker its broker operations
 * @param service executes the requests
 */
record Desk<S>(Feature<S> feature, Broker<S> broker, RunService service) {
    /** Submits commands to be decided independently; those that failed to parse are refused. */
    void submitAll(List<Read<Verb.Intent<S>>> intents, Consumer<List<Reply>> onReplies) {
        if (intents.isEmpty()) {
            onReplies.accept(List.of());
        } else {
            service.submitAll(feature, intents, onReplies);
        }
    }

    /** Runs plans side by side. */
    void runAll(List<Plan<S>> plans, Consumer<List<Reply>> onReplies) {
        Reply[] replies = new Reply[plans.size()];
        int[] open = {replies.length};
        if (plans.isEmpty()) {
            onReplies.accept(List.of());
        }
        for (int i = 0; i < replies.length; i++) {
            int index = i;
            run(plans.get(i), reply -> {
                replies[index] = reply;
                if (--open[0] == 0) {
                    onReplies.accept(List.of(replies));
                }
            });
        }
    }

    /** Looks topics up and continues with them by name; a failure refuses the call. */
    void withTopics(WireCall call, List<String> names, Consumer<Map<String, TopicCatalog.TopicState>> then) {
        if (names.isEmpty()) {
            then.accept(Map.of());
            return;
        }
        Told<TopicCatalog.TopicState> found = new Told<>();
        run(
                broker.topics(call.tenant(), names.stream().distinct().toList(), found),
                reply -> call.ifAccepted(
                        reply,
                        () -> then.accept(found.all().stream()
                                .collect(Collectors.toMap(TopicCatalog.TopicState::name, one -> one)))));
    }

    void submit(Verb.Intent<S> intent, Consumer<Reply> onReply) {
        submitAll(List.of(Read.good(intent)), replies -> onReply.accept(replies.get(0)));
    }

    /** Reads the newest rows, which must include offsets that the client learned elsewhere. */
    void ask(Verb.Inquiry<S> inquiry, Consumer<Reply> onReply) {
        service.askAll(
                feature, List.of(Read.good(inquiry)), Freshness.NEWEST, replies -> onReply.accept(replies.get(0)));
    }

    void run(Plan<S> plan, Consumer<Reply> onReply) {
        service.run(feature, plan, onReply);
    }
}
