package io.windlass.edge.node.routing;

import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Ends the waits of questions in several partitions together. Any thread. */
final class SharedWait {
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean hasEnded;

    /** The same question, but it waits for news only until {@link #end}. */
    <S> Question<S> join(Question<S> question) {
        return new Question<>() {
            @Override
            public void need(S committed) {
                question.need(committed);
            }

            @Override
            public Finding<S> ask(S committed, Moment now) {
                Finding<S> finding = question.ask(committed, now);
                return finding instanceof Finding.Awaited<S> awaited ? untilEnd(awaited) : finding;
            }
        };
    }

    void end() {
        hasEnded = true;
        waiting.forEach(Runnable::run);
    }

    private <S> Finding<S> untilEnd(Finding.Awaited<S> awaited) {
        if (hasEnded) {
            return new Finding.Found<>(awaited.otherwise());
        }
        return new Finding.Awaited<>(
                awaited.news().or(this::await), awaited.waitNanos(), awaited.otherwise());
    }

    /** {@code onEnd} only posts a task to its partition's loop, so any thread may run it. */
    private Runnable await(Runnable onEnd) {
        waiting.add(onEnd);
        if (hasEnded) {
            onEnd.run();
        }
        return () -> waiting.remove(onEnd);
    }
}
