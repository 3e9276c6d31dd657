package io.windlass.metrics.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertx.core.Vertx;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.alerting.Duty;
import io.windlass.metrics.alerting.Entries;
import io.windlass.metrics.alertstore.Alerts;
import io.windlass.metrics.alertstore.AlertsFeature;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.remote.ClusterPeers;
import io.windlass.metrics.remote.SampleHolding;
import io.windlass.metrics.tsdb.Retention;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that share nothing but the log of the group {@code metrics}. */
class SharedRetentionTest {
    private static final long DAY = 86_400_000;
    private static final int TENANT = 7;

    @TempDir
    Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final LiveRun<Alerts> log = new LiveRun<>(new AlertsFeature(Sealing.NONE));
    private final List<SampleStores> opened = new ArrayList<>();
    private long now = 20_000 * DAY;
    private volatile boolean isLeaderless;

    private final class Node {
        private final SampleStores stores;
        private final SharedRetention shared;
        private final ApiHandler.Call put;

        Node(String name) {
            stores = new SampleStores(directory.resolve(name), 9, () -> now);
            opened.add(stores);
            Entries entries = new Entries(
                    SharedRetentionTest.this::run,
                    vertx.getOrCreateContext(),
                    new Duty(() -> true, () -> false, () -> 0),
                    PartMemory.alone("alerts", 1 << 20).of("alerts"),
                    Sealing.NONE);
            shared = new SharedRetention(new SharedRetention.Log(entries, () -> true, () -> {}), stores, () -> true);
            ClusterPeers alone =
                    new ClusterPeers(name, List.of(), ReplicaLink.NONE, PeerCalls.NONE, Optional::empty, List::of);
            put = new StoreApi(stores, new MetricMetadata(stores.room().memory()), shared)
                    .putRetention(new ApiForwarder(vertx, new SampleHolding(alone, stores.directory())));
        }

        Retention put(String body) throws IOException {
            byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            put.answer(new ApiRequest(TENANT, List.of(), new Parameters("", ""), bytes));
            return retention();
        }

        Retention retention() throws IOException {
            return stores.of(TENANT).retention();
        }

        int seriesAfterMaintenance() throws IOException {
            stores.maintain(shared.follow() ? OptionalLong.of(now) : OptionalLong.empty());
            return stores.of(TENANT)
                    .select(Selectors.parse("load"), 0, now, new SampleBudget(9))
                    .size();
        }
    }

    private synchronized void run(Plan<Alerts> plan, Consumer<Reply> onReply) {
        onReply.accept(Reply.of(
                isLeaderless
                        ? new Unavailable(Unavailable.Reason.NO_LEADER, "no leader")
                        : Plans.run(plan, List.of(log))));
    }

    @AfterEach
    void close() throws IOException {
        vertx.close().toCompletionStage().toCompletableFuture().join();
        for (SampleStores stores : opened) {
            stores.close();
        }
    }

    @Test
    void aNodeThatWasAwayDeletesNothingByItsOldRetention() throws IOException {
        Node away = new Node("away");
        away.put("{'hour_days':3}");
        SampleBatch batch = away.stores.of(TENANT).batch();
        batch.series(Labels.of(Labels.METRIC, "load"));
        batch.add(now, 1);
        away.stores.of(TENANT).add(batch);
        Node other = new Node("other");
        assertEquals(new Retention(3, 3, 50), other.put("{'hour_days':50}"));
        now += 10 * DAY;

        isLeaderless = true;
        assertFalse(away.shared.follow());
        assertEquals(1, away.seriesAfterMaintenance());
        isLeaderless = false;
        assertEquals(1, away.seriesAfterMaintenance());
        assertEquals(new Retention(3, 3, 50), away.retention());

        other.put("{'hour_days':5}");
        assertEquals(0, away.seriesAfterMaintenance());
    }

    @Test
    void aRetentionOfFormat2GoesOnTheLogOnceAfterTheSwitch() throws IOException {
        Node first = new Node("first");
        Node second = new Node("second");
        first.stores.of(TENANT).retention(new Retention(2, 365, 365));
        second.stores.of(TENANT).retention(new Retention(4, 365, 365));

        first.shared.follow();
        second.shared.follow();

        assertEquals(new Retention(2, 365, 365), second.retention());
    }

    @Test
    void anOmittedMemberStaysAndNullIsTheDefault() throws IOException {
        Node node = new Node("a");
        assertEquals(new Retention(30, 30, 365), node.put("{'minute_days':30}"));
        assertThrows(QueryException.class, () -> node.put("{'minute_days':20}"));
        assertEquals(new Retention(30, 365, 365), node.put("{'minute_days':null}"));
        assertEquals(Retention.USUAL, node.put("{'raw_days':null}"));
    }
}
