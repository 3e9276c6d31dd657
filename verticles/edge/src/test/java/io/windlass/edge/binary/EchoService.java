package io.windlass.edge.binary;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.windlass.base.check.Invariant;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Answers packed commands at once, or when it is told to; can be broken. */
final class EchoService implements Service {
    private static final Moment NOW = new Moment(1, 18, 1);

    private final Deque<Runnable> held = new ArrayDeque<>();
    private boolean holds;
    private boolean breaks;
    private int commands;

    /** Holds back further commands. */
    synchronized void hold() {
        holds = true;
    }

    /** Answers the held commands, the newest first. */
    synchronized void release() {
        holds = false;
        while (!held.isEmpty()) {
            held.removeLast().run();
        }
    }

    /** The number of calls that are held back. */
    synchronized int held() {
        return held.size();
    }

    /** The number of commands that have come. */
    synchronized int commands() {
        return commands;
    }

    /** Throws at the next call. */
    synchronized void breakNext() {
        breaks = true;
    }

    @Override
    public synchronized <S> void callPacked(Feature<S> feature, PackedCommands<S> packed, Runnable onDone) {
        if (breaks) {
            breaks = false;
            throw new IllegalStateException("the service is broken");
        }
        commands += packed.count();
        for (int i = 0; i < packed.count(); i++) {
            packed.answered(i, Answer.done(out -> {}), false);
        }
        Context context = Vertx.currentContext();
        if (holds) {
            held.add(() -> context.runOnContext(turn -> onDone.run()));
        } else {
            onDone.run();
        }
    }

    @Override
    public <S> void ask(Feature<S> feature, Verb.Inquiry<S> inquiry, Consumer<Reply> onReply) {
        Finding<S> found = inquiry.question().ask(null, NOW);
        onReply.accept(Reply.at(((Finding.Found<S>) found).answer(), NOW));
    }

    @Override
    public synchronized <S> void call(Feature<S> feature, Verb<S> verb, Request request, Consumer<Reply> onReply) {
        if (breaks) {
            breaks = false;
            throw new IllegalStateException("the service is broken");
        }
        Verb.Ask<S> ask = (Verb.Ask<S>) verb;
        Read<? extends Verb.Asking<S>> read = ask.reader().read(request);
        Verb.Asking<S> asking = ((Read.Good<? extends Verb.Asking<S>>) read).value();
        ask(feature, (Verb.Inquiry<S>) asking, onReply);
    }

    @Override
    public <S> void callAll(
            Feature<S> feature, Verb.Submit<S> verb, List<Read<Request>> requests, Consumer<List<Reply>> onReplies) {
        Reply done = Reply.at(Answer.done(out -> {}), NOW);
        onReplies.accept(Collections.nCopies(requests.size(), done));
    }

    @Override
    public boolean isFull(Feature<?> feature, boolean isBatch) {
        return false;
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        throw new Invariant("nothing is shared");
    }

    @Override
    public long timeNanos() {
        return new SystemClock().epochNanos();
    }
}
