package io.windlass.server;

import io.windlass.base.client.FreePort;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** A node in the process of a test, with a fuse in each group and an HTTP port of its own. */
public final class FusedNode implements AutoCloseable {
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);

    final Fuse money = new Fuse(PartitionGroup.MONEY);
    final Fuse live = new Fuse(GroupKind.LIVE.groupName());
    public final Fuse metrics = new Fuse(GroupKind.METRICS.groupName());
    private final LocalNode node;

    /** Begins to start one; {@code settings} are {@code key=value}. */
    public FusedNode(Path directory, String... settings) throws IOException {
        this(directory, FusedNode::impatient, settings);
    }

    private FusedNode(Path directory, UnaryOperator<NodeConfig> change, String... settings) throws IOException {
        node = new LocalNode(
                Launch.on(directory).with(List.of(settings)),
                (sets, friends, payments, paysUnowned) -> features(),
                change);
    }

    /** Begins to start three that keep the same data. Their commands wait as usual, which outlasts an election. */
    public static List<FusedNode> three(Path directory) throws IOException {
        List<String> names = List.of("a", "b", "c");
        List<String> places = new ArrayList<>();
        for (String name : names) {
            places.add(name + "=127.0.0.1:" + FreePort.next());
        }
        List<FusedNode> nodes = new ArrayList<>();
        for (String name : names) {
            nodes.add(new FusedNode(
                    directory.resolve(name),
                    UnaryOperator.identity(),
                    "node.id=" + name,
                    "peers.nodes=" + String.join(",", places)));
        }
        return nodes;
    }

    /** A plain client, once the node is ready. */
    public Client client() {
        return node.client().plain();
    }

    /** Stops it; nothing that happened may have been a reason to end the process. */
    @Override
    public void close() {
        node.close();
    }

    private List<Feature<?>> features() {
        List<Feature<?>> all = new ArrayList<>(Features.all());
        all.addAll(List.of(money, live, metrics, new Readings(metrics.group())));
        return all;
    }

    /** The same with a shorter wait budget of commands. */
    private static NodeConfig impatient(NodeConfig plan) {
        Limits usual = plan.limits();
        Limits limits = new Limits(
                usual.inboxCommands(),
                usual.frameEvents(),
                usual.frameBytes(),
                usual.framesInFlight(),
                WAIT_NANOS,
                usual.state());
        return new NodeConfig(
                plan.peers(),
                plan.http(),
                plan.binary(),
                plan.resp(),
                plan.queue(),
                plan.kafka(),
                plan.ledger(),
                plan.businessEvents(),
                plan.exportsAllSystems(),
                plan.redis(),
                plan.loops(),
                plan.groups(),
                plan.spreadsKeys(),
                plan.segmentBytes(),
                limits,
                plan.friends(),
                plan.metrics(),
                plan.payments(),
                plan.ways(),
                plan.access(),
                plan.systems(),
                plan.memory(),
                plan.store(),
                plan.tiles(),
                plan.clock());
    }
}
