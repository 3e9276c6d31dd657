package io.windlass.server.restart;

import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import io.windlass.server.simulation.harness.SimulatedPlans;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Serves the requests of a feature that has one partition. */
record Dispatch<S>(Feature<S> feature, Partition partition, BiConsumer<Command<S>, Consumer<Reply>> inbox) {

    void serve(Verb<S> verb, Request request, Consumer<Reply> onReply) {
        if (verb instanceof Verb.Submit<S> submit) {
            inbox.accept(good(submit.reader().read(request)).command(), onReply);
        } else if (verb instanceof Verb.Ask<S> ask) {
            ask(good(ask.reader().read(request)), onReply);
        } else {
            ask(good(((Verb.Run<S>) verb).reader().read(request)), onReply);
        }
    }

    private static <T> T good(Read<T> read) {
        return ((Read.Good<T>) read).value();
    }

    private void ask(Verb.Asking<S> asking, Consumer<Reply> onReply) {
        new SimulatedPlans<S>(
                        1,
                        (one, then) -> partition.ask(feature, one.question(), then),
                        (one, then) -> inbox.accept(one.command(), then))
                .run(asking, onReply);
    }
}
