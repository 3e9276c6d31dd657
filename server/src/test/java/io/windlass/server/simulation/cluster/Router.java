package io.windlass.server.simulation.cluster;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.partition.Reply;
import io.windlass.server.simulation.harness.Batch;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Life;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Service;
import io.windlass.server.simulation.harness.Up;
import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.Ledger;
import io.windlass.server.simulation.wallet.Names;
import io.windlass.server.simulation.wallet.Parcel;
import io.windlass.server.simulation.wallet.Told;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Routes client requests: commands to the leader that the last contacted node named, and questions
 * to any node. Some questions must not be stale: their answer must include everything that was
 * committed anywhere when they were asked.
 */
final class Router implements Service {
    private final Chance chance;
    private final Cluster cluster;
    private final List<Ledger> ledgers;
    private final int confirmed;
    private final Map<Integer, NodeUnderTest> hints = new HashMap<>();

    /**
     * Creates a router; {@code confirmed} is the percentage of questions that must not be stale.
     */
    Router(Chance chance, Cluster cluster, List<Ledger> ledgers, int confirmed) {
        this.chance = chance;
        this.cluster = cluster;
        this.ledgers = ledgers;
        this.confirmed = confirmed;
    }

    @Override
    public void call(Call call, BiConsumer<Reply, Up> onReply, Consumer<Unavailable> onRefusal) {
        int home = home(call);
        if (call.isCommand()) {
            NodeUnderTest node = call.isPrepared() ? anyone() : decider(home);
            node.call(
                    call,
                    (reply, from) -> {
                        learn(home, call, reply.answer() instanceof Unavailable, from);
                        onReply.accept(reply, from);
                    },
                    refusal -> {
                        hints.remove(home);
                        onRefusal.accept(refusal);
                    });
        } else if (chance.percent(confirmed)) {
            confirm(call, onReply, onRefusal);
        } else {
            anyone().call(call, onReply, onRefusal);
        }
    }

    @Override
    public void send(Batch batch, BiConsumer<Map<Parcel, Told>, Up> onPart, Consumer<Unavailable> onRefusal) {
        int home = home(batch.parcels().get(0).call());
        decider(home)
                .send(
                        batch,
                        (part, from) -> {
                            learn(home, batch.parcels().get(0).call(), true, from);
                            onPart.accept(part, from);
                        },
                        refusal -> {
                            hints.remove(home);
                            onRefusal.accept(refusal);
                        });
    }

    private void confirm(Call call, BiConsumer<Reply, Up> onReply, Consumer<Unavailable> onRefusal) {
        NodeUnderTest node = anyone();
        if (!node.isReady()) {
            onRefusal.accept(new Unavailable(Reason.STARTING, "not ready"));
            return;
        }
        Up process = node.up().orElseThrow();
        Life life = process.life(process.home(call));
        long known = life.ledger().size();
        life.confirm(sure -> {
            if (sure) {
                Violation.unless(
                        life.committed() >= known,
                        "an old read: confirmed at "
                                + life.committed()
                                + " on "
                                + node.name()
                                + " when there was "
                                + known);
                node.call(call, onReply, onRefusal);
            } else {
                onRefusal.accept(new Unavailable(Reason.NO_LEADER, "not confirmed"));
            }
        });
    }

    private void learn(int home, Call call, boolean refused, Up from) {
        Life life = from.life(from.home(call));
        if (refused && !life.leads()) {
            Optional<String> leader = life.leader();
            hints.put(home, leader.map(cluster::node).orElse(null));
        }
    }

    private NodeUnderTest decider(int home) {
        if (hints.get(home) == null || chance.percent(5)) {
            hints.put(home, anyone());
        }
        return hints.get(home);
    }

    private NodeUnderTest anyone() {
        return chance.pick(cluster.nodes());
    }

    private int home(Call call) {
        return Names.home(call, ledgers.size());
    }
}
