package io.windlass.edge.node.routing;

import io.vertx.core.Vertx;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Follower;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.partition.Watch;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the queries of a {@link Follower} in sequence and sends the results to its client. Retries
 * while the partition is unavailable. Used on the client's loop.
 */
final class FollowRun<S> implements Watch {
    private static final long PAUSE_MILLIS = 500;

    private final Vertx vertx;
    private final RunService service;
    private final Feature<S> feature;

    private final Follower<S> follower;
    private final Consumer<List<Document>> onNews;
    private boolean hasEnded;

    FollowRun(
            Vertx vertx,
            RunService service,
            Feature<S> feature,
            Follower<S> follower,
            Consumer<List<Document>> onNews) {
        this.vertx = vertx;
        this.service = service;
        this.feature = feature;

        this.follower = follower;
        this.onNews = onNews;
    }

    /** Starts following; the first update is delivered after this method returns. */
    Watch begin() {
        poll();
        return this;
    }

    @Override
    public void next() {
        if (follower.pauseMillis() == 0) {
            poll();
        } else {
            vertx.setTimer(follower.pauseMillis(), timer -> poll());
        }
    }

    private void poll() {
        if (!hasEnded) {
            service.run(feature, follower.next(), this::answered);
        }
    }

    @Override
    public void end() {
        hasEnded = true;
    }

    private void answered(Reply reply) {
        if (hasEnded) {
            return;
        }
        if (reply.answer() instanceof Unavailable) {
            vertx.setTimer(PAUSE_MILLIS, again -> next());
            return;
        }
        List<Document> news = reply.isAccepted() ? follower.found() : List.of();
        if (reply.isAccepted() && news.isEmpty()) {
            next();
        } else {
            onNews.accept(news);
        }
    }
}
