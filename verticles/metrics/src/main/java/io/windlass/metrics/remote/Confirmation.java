package io.windlass.metrics.remote;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.UnconfirmedSamples;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Publishes the {@link UnconfirmedSamples} of the times at which no other node has scraped and evaluated. Each node
 * that does so writes a sample of {@link #ACTING} every second, and the others read these. Used by one worker at a
 * time.
 */
final class Confirmation {
    static final String ACTING = "windlass_metrics_acting";

    /** A sample of {@link #ACTING} covers this time on either side: more than an election takes. */
    private static final long COVERED_MILLIS = 5_000;

    /** The turns after which a node that has found a leader derives no more samples. */
    private static final int QUIET_TURNS = 2;

    private final ClusterPeers nodes;
    private final SampleStores stores;
    private int turns;

    Confirmation(ClusterPeers nodes, SampleStores stores) {
        this.nodes = nodes;
        this.stores = stores;
    }

    boolean isPending() {
        return stores.sum(store -> store.unconfirmed().isEmpty() ? 0 : 1) > 0;
    }

    /**
     * Called every second.
     *
     * @param hasAll whether this node has the samples of a majority
     */
    void turn(long now, boolean hasLeader, boolean hasAll) throws IOException {
        boolean isPending = isPending();
        turns = isPending && hasLeader && hasAll ? turns + 1 : 0;
        try {
            if (nodes.isLeading() || (isPending && !hasLeader)) {
                SampleBatch batch = stores.of(0).batch().exempt();
                batch.series(Labels.of(Labels.METRIC, ACTING, "node", nodes.node()));
                batch.add(now, 1);
                stores.of(0).add(batch);
            }
            if (turns > QUIET_TURNS) {
                publish();
            }
        } catch (NoRoomException full) {
            // A leader whose disk takes no samples overrules nothing, and a full node publishes later.
        }
        for (int tenant : stores.tenants()) {
            stores.of(tenant).unconfirmed().trim(now);
        }
    }

    private void publish() throws IOException {
        long oldest = Long.MAX_VALUE;
        for (int tenant : stores.tenants()) {
            oldest = Math.min(oldest, stores.of(tenant).unconfirmed().oldestMillis());
        }
        List<Series> others = stores.of(0)
                .select(
                        List.of(
                                Matcher.of(Labels.METRIC, Matcher.Kind.EQUAL, ACTING),
                                Matcher.of("node", Matcher.Kind.NOT_EQUAL, nodes.node())),
                        oldest - COVERED_MILLIS,
                        Long.MAX_VALUE,
                        new SampleBudget(Long.MAX_VALUE));
        for (int tenant : stores.tenants()) {
            stores.of(tenant).unconfirmed().publish(time -> others.stream().anyMatch(node -> covers(node, time)));
        }
    }

    private static boolean covers(Series acting, long time) {
        int next = Arrays.binarySearch(acting.times(), time - COVERED_MILLIS);
        return next >= 0 || (~next < acting.size() && acting.time(~next) <= time + COVERED_MILLIS);
    }
}
