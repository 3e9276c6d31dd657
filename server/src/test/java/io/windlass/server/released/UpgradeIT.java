package io.windlass.server.released;

import static io.windlass.server.production.ProductionCluster.NODES;
import static io.windlass.server.production.ProductionCluster.OPERATOR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.production.MainFlow;
import io.windlass.server.production.ProductionCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades a cluster of each released version as the manual says, under traffic of every system. */
@Tag("release")
@Tag("upgrades")
@Tag("alone")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class UpgradeIT {
    private static final int TENANT = 1;

    private final Set<Integer> upgraded = ConcurrentHashMap.newKeySet();
    private final List<FlowTraffic> traffic = new ArrayList<>();

    @TempDir
    private Path directory;

    private ProductionCluster cluster;
    private Release release;
    private UnaryOperator<Launch> newer;

    /** Whether a node of the old version is left. */
    private boolean isMixed = true;

    private volatile boolean hasStoppedOldCluster;

    @AfterEach
    void stop() {
        cluster.close();
        traffic.forEach(FlowTraffic::stop);
    }

    /** With one partition, format 2 nodes served most systems without ever raising the format. */
    @ParameterizedTest
    @CsvSource({"FORMAT_1, 4", "FORMAT_2, 4", "FORMAT_2, 1", "FORMAT_3, 4", "FORMAT_4, 4"})
    void allNodesOfAnOlderReleaseRestartOnThisBuild(Release from, int partitions) throws Exception {
        start(from, partitions);

        cluster.close();
        hasStoppedOldCluster = true;
        cluster.start(newer);

        finish();
    }

    @Test
    void aNewNodeInAClusterOfFormat4NamesTheNodeThatItWaitsFor() throws Exception {
        start(Release.FORMAT_4, 4);
        cluster.restart(2, launchOf(Release.FORMAT_5));
        cluster.stop(3);
        cluster.stop(1);

        RunningServer waiting = cluster.begin(1, newer);
        Await.until(waiting::stderr, log -> log.contains("start the nodes [3] on this version"));
        assertFalse(waiting.isReady());
        cluster.client(2, OPERATOR).get("/v1/info").has("/format", "4");

        cluster.begin(3, newer).awaitReady();
        waiting.awaitReady();
        cluster.restart(2, newer);
        finish();
    }

    /** One node goes back on the way, and old and new nodes take turns to lead. */
    @ParameterizedTest
    @ValueSource(ints = {4, 1})
    void thePreviousReleaseUpgradesNodeByNode(int partitions) throws Exception {
        start(Release.FORMAT_5, partitions);

        upgrade(1);
        upgraded.remove(1);
        cluster.restart(1, launchOf(release));
        awaitTraffic();
        upgrade(1);
        upgrade(2);
        Client operator = cluster.client(1, OPERATOR);
        // During an election, the answer is 503 and asks for the request again.
        Got held = Await.until(() -> operator.post("/v1/cluster/format", ""), got -> got.status() != 503);
        held.expect(200).has("/format", "" + release.format());
        assertEquals(1, held.json().path("held_back_by").size(), held::body);
        cluster.restart(3, newer);
        finish();
    }

    /** The first new node raises the format while the others still relay requests of format 4 to it. */
    @Test
    void aClusterOfThePreviousReleaseThatHasStayedAtFormat4UpgradesNodeByNode() throws Exception {
        start(Release.FORMAT_4, 4);
        for (int node : NODES) {
            cluster.restart(node, launchOf(Release.FORMAT_5));
        }
        awaitTraffic();
        NODES.forEach(node -> cluster.client(node, OPERATOR).get("/v1/info").has("/format", "4"));

        upgrade(1);
        NODES.forEach(node -> cluster.client(node, OPERATOR).get("/v1/info").has("/format", "5"));
        cluster.restart(2, newer);
        awaitTraffic();
        cluster.restart(3, newer);
        finish();
    }

    private void start(Release from, int partitions) throws Exception {
        release = from;
        newer = launch -> launch.with("groups.money.partitions=" + partitions);
        cluster = new ProductionCluster(directory);
        cluster.start(launchOf(from));
        for (MainFlow flow : MainFlow.values()) {
            traffic.add(new FlowTraffic(flow, () -> serving(flow), this::isTemporary));
        }
        awaitTraffic();
    }

    /** 0.2.0 answers 400 if the outcome of a change to alert rules is unknown. This build must not. */
    private boolean isTemporary(MainFlow.Refused refused) {
        boolean isFromFormat2 = release == Release.FORMAT_2 && !hasStoppedOldCluster;
        return refused.isRetryable() || (isFromFormat2 && refused.getMessage().contains("outcome is not known yet"));
    }

    private UnaryOperator<Launch> launchOf(Release older) throws IOException {
        Path checkout = older.checkout();
        // With several event loops, 0.2.0 often fails to open its binary port with TLS.
        return launch -> newer.apply(launch)
                .withVariable("JDK_JAVA_OPTIONS=-XX:ActiveProcessorCount=2")
                .from(checkout);
    }

    /** Raises the format once all nodes run this build, and checks every acknowledged write. */
    private void finish() {
        isMixed = false;
        upgraded.addAll(NODES);
        Client operator = cluster.client(1, OPERATOR);
        operator.get("/v1/info").has("/format", "" + FormatFeature.OLDEST_WRITTEN);
        String newest = Integer.toString(FormatFeature.NEWEST);
        Await.untilAsserted(() -> operator.post("/v1/cluster/format", "").has("/format", newest));
        awaitTraffic();
        traffic.forEach(FlowTraffic::stop);
        verify();
    }

    /** Upgrades a node, and waits for traffic while it follows and while it leads. */
    private void upgrade(int node) throws IOException {
        cluster.restart(node, newer);
        upgraded.add(node);
        awaitTraffic();
        Await.until(
                () -> {
                    for (int other : NODES) {
                        if (other != node) {
                            cluster.client(other, OPERATOR).plain().post("/v1/cluster/handover", "");
                        }
                    }
                    return partitions(node).path(0).path("role").asText();
                },
                "leading"::equals);
        awaitTraffic();
    }

    /** Waits until each flow has run, or has been refused because an old node lacks it. */
    private void awaitTraffic() {
        traffic.forEach(FlowTraffic::beginPhase);
        for (FlowTraffic one : traffic) {
            if (one.flow().format() <= release.format() || !isMixed) {
                one.awaitRun();
            } else if (!upgraded.isEmpty()) {
                one.awaitRefusal();
                assertEquals(List.of(), one.acknowledged());
            }
        }
        // 0.1.0 logs an exception when a leader stalls, so its own logs prove nothing.
        if (release != Release.FORMAT_1 || !isMixed) {
            cluster.assertSound();
        }
        traffic.forEach(FlowTraffic::beginPhase);
    }

    private void verify() {
        for (FlowTraffic one : traffic) {
            List<String> ids = one.acknowledged();
            for (int i = 0; i < ids.size(); i++) {
                one.flow().awaitEffect(cluster.client(NODES.get(i % 3), TENANT), ids.get(i));
            }
            System.out.println(release + ": " + ids.size() + " runs of " + one.flow());
        }
        cluster.client(1, TENANT).get("/v1/audit/trial-balance").has("/balanced", "true");
        for (JsonNode partition : partitions(1)) {
            String digest =
                    "/v1/audit/digest?partition=" + partition.path("partition").asText();
            Await.until(
                    () -> NODES.stream()
                            .map(node -> cluster.client(node, OPERATOR).get(digest))
                            .map(got -> got.expect(200).body())
                            .distinct()
                            .toList(),
                    digests -> digests.size() == 1);
        }
        cluster.assertSound();
    }

    private JsonNode partitions(int node) {
        return cluster.client(node, OPERATOR).get("/v1/info").expect(200).json().path("partitions");
    }

    /** The nodes that have a flow's routes. */
    private List<Client> serving(MainFlow flow) {
        return NODES.stream()
                .filter(node -> flow.format() <= release.format() || upgraded.contains(node))
                .map(node -> cluster.client(node, TENANT).plain())
                .toList();
    }
}
