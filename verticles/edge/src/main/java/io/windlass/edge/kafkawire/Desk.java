package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.spi.queue.Broker;
import java.util.List;
import java.util.function.Consumer;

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

    /** Runs changes of topics side by side; each may take several steps. */
    void changeAll(List<Verb.Intent<S>> intents, Consumer<List<Reply>> onReplies) {
        Reply[] replies = new Reply[intents.size()];
        int[] open = {replies.length};
        if (intents.isEmpty()) {
            onReplies.accept(List.of());
        }
        for (int i = 0; i < replies.length; i++) {
            int index = i;
            run(
                    partitions -> new Plan.Execute<>(intents.get(index), Plan.Done::new),
                    reply -> {
                        replies[index] = reply;
                        if (--open[0] == 0) {
                            onReplies.accept(List.of(replies));
                        }
                    });
        }
    }

    void submit(Verb.Intent<S> intent, Consumer<Reply> onReply) {
        submitAll(List.of(Read.good(intent)), replies -> onReply.accept(replies.get(0)));
    }

    /** Reads the newest rows, which must include offsets that the client learned elsewhere. */
    void ask(Verb.Inquiry<S> inquiry, Consumer<Reply> onReply) {
        service.askAll(
                feature,
                List.of(Read.good(inquiry)),
                Freshness.NEWEST,
                replies -> onReply.accept(replies.get(0)));
    }

    void run(Plan<S> plan, Consumer<Reply> onReply) {
        service.run(feature, plan, onReply);
    }
}
