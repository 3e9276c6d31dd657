package io.windlass.edge.node.routing;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.node.hosting.PartitionVerticle;

/**
 * Keeps the shared tables of a partition up to date while this node has no replica of it. Used on
 * the loop of relayed tasks.
 */
final class TableFollower {
    private static final long PAUSE_MILLIS = 200;

    private final Relay relay;
    private final PartitionVerticle partition;
    private final Promise<Void> known = Promise.promise();
    private boolean isBusy;

    private TableFollower(Relay relay, PartitionVerticle partition) {
        this.relay = relay;
        this.partition = partition;
    }

    /** Starts following; completes when this node has the tables. Any thread. */
    static Future<Void> start(Relay relay, PartitionVerticle partition) {
        TableFollower follower = new TableFollower(relay, partition);
        partition.onLocalChange(() -> relay.onLoop(follower::next));
        relay.onLoop(follower::next);
        return partition.isLocal() ? Future.succeededFuture() : follower.known.future();
    }

    private void next() {
        if (partition.isLocal() || partition.hasEnded()) {
            known.tryComplete();
        } else if (!isBusy) {
            isBusy = true;
            long version = known.future().isComplete()
                    ? relay.tables().version(partition.settings().number())
                    : 0;
            relay.of(partition, new RelayTasks.AwaitTables(version), this::answered, why -> answered(false))
                    .start();
        }
    }

    private void answered(boolean isFresh) {
        isBusy = false;
        if (isFresh) {
            partition.staleness().confirm();
            known.tryComplete();
            next();
        } else {
            Vertx.currentContext().owner().setTimer(PAUSE_MILLIS, timer -> next());
        }
    }
}
