package io.windlass.edge.external.hazelcast;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A Hazelcast membership, from joining to leaving. Its methods block, so they must not run on
 * Vert.x threads.
 *
 * @param vertx a separate clustered instance, so that the node's own stays unclustered
 * @param shared the cluster-wide map of leaders by partition
 */
record DirectoryMember(
        HazelcastInstance instance, HazelcastClusterManager manager, Vertx vertx, AsyncMap<Integer, String> shared) {
    /** Longer than the cluster needs to evict an unresponsive member. */
    private static final int WAIT_SECONDS = 2 * MemberConfig.SILENCE_SECONDS;

    /**
     * Joins or forms the cluster, which takes seconds. Starts Hazelcast before Vert.x, which would
     * log each Hazelcast failure verbosely.
     */
    static DirectoryMember join(DirectorySettings settings) {
        HazelcastInstance instance = Hazelcast.newHazelcastInstance(MemberConfig.of(settings));
        try {
            HazelcastClusterManager manager = new HazelcastClusterManager(instance);
            Vertx vertx = Vertx.builder()
                    .with(options())
                    .withClusterManager(manager)
                    .buildClustered()
                    .await();
            return new DirectoryMember(
                    instance,
                    manager,
                    vertx,
                    vertx.sharedData()
                            .<Integer, String>getClusterWideMap("leads")
                            .await());
        } catch (Exception e) {
            instance.getLifecycleService().terminate();
            throw e;
        }
    }

    /** One thread per pool; the unused event bus binds to loopback only. */
    private static VertxOptions options() {
        return new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setEventBusOptions(new EventBusOptions().setHost("127.0.0.1"));
    }

    /**
     * Merges {@code known} and the shared map in both directions. A concurrent write may overwrite
     * a newer term; the next exchange repairs that.
     *
     * @param known the local copy, by partition
     */
    void exchange(Map<Integer, Lead> known) throws TimeoutException {
        Map<Integer, Lead> theirs = new HashMap<>();
        await(shared.entries()).forEach((partition, lead) -> theirs.put(partition, Lead.of(lead)));
        theirs.forEach((partition, lead) -> known.merge(partition, lead, Lead::later));
        for (Map.Entry<Integer, Lead> own : known.entrySet()) {
            if (!own.getValue().equals(theirs.get(own.getKey()))) {
                await(shared.put(own.getKey(), own.getValue().shared()));
            }
        }
    }

    /** The number of members, this one included. */
    int count() {
        return manager.getNodes().size();
    }

    /**
     * Leaves in the background, without migrating data. The cluster manager stops first, because it
     * complains if Hazelcast is already down.
     */
    void leave() {
        Future.<Void>future(manager::leave)
                .eventually(() -> vertx.executeBlocking(this::stop))
                .eventually(vertx::close);
    }

    private Void stop() {
        instance.getLifecycleService().terminate();
        return null;
    }

    private static <T> T await(Future<T> future) throws TimeoutException {
        return future.await(WAIT_SECONDS, TimeUnit.SECONDS);
    }
}
