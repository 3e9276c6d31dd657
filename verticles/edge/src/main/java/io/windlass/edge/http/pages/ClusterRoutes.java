package io.windlass.edge.http.pages;

import io.vertx.core.Future;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;

/** The answers of the routes that show and change the placement. Used on event loops. */
public interface ClusterRoutes {
    /** Stands in for a server that is no node of a cluster. */
    ClusterRoutes NONE = new ClusterRoutes() {
        @Override
        public Document state() {
            return out -> {};
        }

        @Override
        public Future<Answer> rebalance(boolean isDryRun) {
            return Future.succeededFuture(Answer.done(state()));
        }

        @Override
        public Future<Answer> split(String group, int count, boolean isDryRun) {
            return Future.succeededFuture(Answer.done(state()));
        }

        @Override
        public Future<Answer> remove(String node, boolean isDryRun, boolean isForced) {
            return Future.succeededFuture(Answer.done(state()));
        }
    };

    /** The body of {@code GET /v1/cluster}. */
    Document state();

    /** Spreads the replicas evenly, or only lists the moves that this takes. */
    Future<Answer> rebalance(boolean isDryRun);

    /**
     * Takes a node out of the cluster, or only lists the moves that this takes.
     *
     * @param isForced whether partitions may be left with fewer replicas than they should have
     */
    Future<Answer> remove(String node, boolean isDryRun, boolean isForced);

    /** Doubles the partitions of a group to {@code count}, or only checks that it could. */
    Future<Answer> split(String group, int count, boolean isDryRun);
}
