package io.windlass.server.restart;

import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Serves the requests of a feature that has one partition. */
record Dispatch<S>(Feature<S> feature, Partition partition, BiConsumer<Command<S>, Consumer<Reply>> inbox) {

    void serve(Verb<S> verb, Request request, Consumer<Reply> onReply) {
        if (verb instanceof Verb.Submit<S> submit) {
            inbox.accept(good(submit.reader().read(request)).command(), onReply);
        } else if (verb instanceof Verb.Ask<S> ask) {
            ask(good(ask.reader().read(request)), onReply);
        } else if (verb instanceof Verb.Prepare<S> prepare) {
            var preparation = good(prepare.reader().read(request));
            ask(
                    preparation.inquiry(),
                    asked -> inbox.accept(preparation.intent().get().command(), onReply));
        } else {
            run(good(((Verb.Run<S>) verb).reader().read(request)).begin(1), onReply);
        }
    }

    private static <T> T good(Read<T> read) {
        return ((Read.Good<T>) read).value();
    }

    private void run(Plan.Step<S> step, Consumer<Reply> onReply) {
        if (step instanceof Plan.Execute<S> execute) {
            inbox.accept(execute.intent().command(), reply -> run(execute.then().apply(reply.answer()), onReply));
        } else {
            onReply.accept(Reply.of(((Plan.Done<S>) step).answer()));
        }
    }

    private void ask(Verb.Asking<S> asking, Consumer<Reply> onReply) {
        if (asking instanceof Verb.Inquiry<S> inquiry) {
            partition.ask(feature, inquiry.question(), onReply);
            return;
        }
        Verb.Gathering<S> rounds = (Verb.Gathering<S>) asking;
        partition.ask(
                feature,
                rounds.question(0),
                reply -> (reply.isAccepted() ? rounds.answer() : Optional.of(reply.answer()))
                        .ifPresentOrElse(
                                answer -> onReply.accept(new Reply(answer, reply.positions(), false)),
                                () -> ask(asking, onReply)));
    }
}
