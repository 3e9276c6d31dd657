package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.PackedCommands;
import java.util.List;
import java.util.function.Consumer;

/**
 * The node's entry point for pipelined protocols. A run of requests goes to each partition in one
 * message, and the replies return in one. Called from any event loop.
 */
public interface RunService extends SharedTable.Source {
    /** The reply to a question that was not asked because others wait for the partition. */
    Reply LATER = Replies.unavailable(Reason.OVERLOADED, "the partition is busy with other requests: try again");

    /**
     * Submits the successfully parsed commands, each with its own outcome.
     *
     * @param onReplies called exactly once, on the loop that made the call, with a reply for each
     *     in their order
     */
    <S> void submitAll(Feature<S> feature, List<Read<Verb.Intent<S>>> intents, Consumer<List<Reply>> onReplies);

    /** See {@link Service#callPacked}. */
    <S> void callPacked(Feature<S> feature, PackedCommands<S> packed, Runnable onDone);

    /**
     * Answers questions from rows that satisfy {@code freshness}. A slow run is answered in parts:
     * the caller must repeat all questions from the first {@link #LATER}, which is never the first
     * reply.
     *
     * @param onReplies as in {@link #submitAll}
     */
    <S> void askAll(
            Feature<S> feature,
            List<Read<Verb.Inquiry<S>>> inquiries,
            Freshness freshness,
            Consumer<List<Reply>> onReplies);

    /**
     * Runs a plan.
     *
     * @param onReply called exactly once, on the loop that made the call
     */
    <S> void run(Feature<S> feature, Plan<S> plan, Consumer<Reply> onReply);
}
