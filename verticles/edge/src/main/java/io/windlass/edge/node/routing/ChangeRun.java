package io.windlass.edge.node.routing;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Position;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import java.util.ArrayList;
import java.util.List;

/**
 * Serves one change in steps, see {@link Verb.Steps}. A step that conflicts with a concurrent write
 * is retried up to {@link #TRIES_MAX} times. Used on the caller's loop.
 */
final class ChangeRun<S> {
    private static final int TRIES_MAX = 1_000;

    private final RunService service;
    private final Feature<S> feature;
    private final Verb.Steps<S> steps;
    private final Freshness freshness;
    private final ReplyWay<Reply> onReply;
    private List<Position> newest = List.of();
    private int tries;

    /**
     * Creates the run; {@link #find} starts it.
     *
     * @param freshness the positions that the client has seen
     */
    ChangeRun(
            RunService service,
            Feature<S> feature,
            Verb.Steps<S> steps,
            Freshness freshness,
            ReplyWay<Reply> onReply) {
        this.service = service;
        this.feature = feature;
        this.steps = steps;
        this.freshness = freshness;
        this.onReply = onReply;
    }

    /** Queries for the next step and continues until the change is complete. */
    void find() {
        List<Position> seen = new ArrayList<>(freshness.seen());
        seen.addAll(newest);
        service.askAll(
                feature,
                List.of(Read.good(new Verb.Inquiry<>(steps.route(), steps.question()))),
                new Freshness(freshness.consistency(), seen),
                replies -> onReply.attempt(() -> found(replies.get(0))));
    }

    private void found(Reply reply) {
        if (!reply.isAccepted()) {
            end(reply.answer());
        } else if (steps.isDone()) {
            end(steps.answer());
        } else {
            service.submitAll(
                    feature,
                    List.of(Read.good(new Verb.Intent<>(steps.route(), steps.next()))),
                    replies -> onReply.attempt(() -> submitted(replies.get(0))));
        }
    }

    private void submitted(Reply reply) {
        newest = reply.positions();
        if (reply.isAccepted()) {
            tries = 0;
            steps.executed();
            if (steps.isDone()) {
                end(steps.answer());
            } else {
                find();
            }
        } else if (!reply.isLate()) {
            end(reply.answer());
        } else if (tries < TRIES_MAX) {
            tries++;
            find();
        } else {
            end(
                    new Unavailable(
                            Unavailable.Reason.OVERLOADED,
                            "others change the same too often: try again"));
        }
    }

    private void end(Answer whole) {
        onReply.accept(new Reply(whole, newest, false));
    }
}
