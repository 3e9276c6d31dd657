package io.windlass.edge.node.routing;

import io.vertx.core.internal.ContextInternal;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.Mailbox;
import java.util.function.Consumer;

/**
 * Carries the one answer to a call back to the event loop that made it. All code of the call, on
 * any thread, runs in {@link #attempt}, which turns an exception into a failure answer.
 *
 * @param <T> the answer
 */
final class ReplyWay<T> implements Consumer<T> {
    private final ContextInternal caller;
    private final Mailbox<Runnable> home;
    private final Consumer<T> onAnswer;
    private final T failure;
    private boolean isAnswered;

    /**
     * Creates the reply path of one call.
     *
     * @param caller the loop of the caller
     * @param home the mailbox of that loop
     * @param onAnswer called there once
     * @param failure the answer to send after an exception
     */
    ReplyWay(ContextInternal caller, Mailbox<Runnable> home, Consumer<T> onAnswer, T failure) {
        this.caller = caller;
        this.home = home;
        this.onAnswer = onAnswer;
        this.failure = failure;
    }

    /**
     * Delivers the first answer and ignores later ones: directly if already on the caller's loop,
     * otherwise through its mailbox.
     */
    @Override
    public void accept(T answer) {
        if (caller.nettyEventLoop().inEventLoop()) {
            tell(answer);
        } else {
            home.put(() -> tell(answer));
        }
    }

    /** Runs {@code part}; an exception fails the call. */
    void attempt(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException | Error exception) {
            fail(exception);
        }
    }

    /** Records {@code exception} and sends the failure answer. */
    void fail(Throwable exception) {
        InternalErrors.ROUTING.add(exception);
        accept(failure);
    }

    private void tell(T answer) {
        if (!isAnswered) {
            isAnswered = true;
            onAnswer.accept(answer);
        }
    }
}
