package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.rule.DeferringEvent;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.function.Consumer;

/** An answer that waits for a frame to commit. */
interface Promise {
    /** The frame has committed: gives the answer. */
    void keep();

    /**
     * Like {@link #keep()}, but reports an exception to {@code observer} and answers "outcome
     * unknown".
     */
    default void keep(PartitionObserver observer) {
        try {
            keep();
        } catch (RuntimeException | Error e) {
            observer.requestFailed(e);
            leaveOpen();
        }
    }

    /**
     * Whether the answer was read off the rows and logs nothing: then it holds only as long as this
     * member leads.
     */
    default boolean needsLeader() {
        return false;
    }

    /** Answers "outcome unknown", because the frame may or may not commit. */
    void leaveOpen();

    /** The frame will never commit: answers that nothing was executed. */
    void refuse();

    /** An answer that needs nothing more than a commit. */
    interface Ready extends Promise {
        Consumer<Reply> onReply();

        @Override
        default void leaveOpen() {
            onReply().accept(Replies.outcomeUnknown());
        }

        @Override
        default void refuse() {
            onReply().accept(Replies.leaderChanged());
        }

        /** A precomputed answer. */
        record Given(Consumer<Reply> onReply, Reply reply) implements Ready {
            @Override
            public boolean needsLeader() {
                return !(reply.answer() instanceof Unavailable);
            }

            @Override
            public void keep() {
                onReply.accept(reply);
            }
        }

        /** An answer that {@link Event#settled} completes after the commit. */
        record Settled<S>(Outcomes outcomes, WaitingCommand<S> waiting, Event<S> event, Answer answer, Moment moment)
                implements Ready {
            @Override
            public Consumer<Reply> onReply() {
                return waiting.onReply();
            }

            @Override
            public void keep() {
                S committed = waiting.hosted().committed();
                Reply reply = Reply.at(event.settled(committed, answer), moment);
                if (event instanceof EndingEvent<S> ending) {
                    outcomes.ended(ending, reply);
                }
                if (event instanceof DeferringEvent<S> deferring) {
                    outcomes.defer(waiting, reply, deferring.awaited(committed, moment));
                } else {
                    outcomes.answer(waiting, reply);
                }
                outcomes.release();
            }
        }
    }
}
