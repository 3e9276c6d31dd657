package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.http.pages.ClusterRoutes;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.placement.Assignment;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.Move;
import io.windlass.kernel.placement.PlacedNode;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.placement.Planner;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.replica.HostedPartition;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Shows and changes the placement for the routes below {@code /v1/cluster}. Used on event loops.
 *
 * @param isReachable whether another node is connected
 */
public record ClusterAdmin(
        NodeConfig config, NodePartitions partitions, NodeService service, Predicate<String> isReachable)
        implements ClusterRoutes {
    private static final long LOOK_MILLIS = 100;

    /** A rebalance waits so long for a node that has just started. */
    private static final int LOOKS_MAX = 50;

    private static final Unavailable NO_LEADER = new Unavailable(
            Reason.NO_LEADER,
            "the placement has no leader: start the nodes that GET /v1/cluster lists"
                    + " for it, and send the request again");

    @Override
    public Document state() {
        return now();
    }

    @Override
    public Future<Answer> rebalance(boolean isDryRun) {
        return rebalance(isDryRun, LOOKS_MAX);
    }

    private Future<Answer> rebalance(boolean isDryRun, int looks) {
        ClusterView view = view();
        int replicas = config.peers().placement().replicas();
        if (!view.isPlaced() && replicas == 0) {
            return Future.succeededFuture(moves(isDryRun, List.of()));
        }
        var obstacle = RebalanceObstacle.find(view, config.peers().placement(), isReachable);
        if (obstacle.isPresent()) {
            return obstacle.get().isPassing() && looks > 0
                    ? Vertx.currentContext().owner().timer(LOOK_MILLIS).compose(due -> rebalance(isDryRun, looks - 1))
                    : Future.succeededFuture(obstacle.get().answer());
        }
        return Vertx.currentContext()
                .executeBlocking(() -> plan(view, replicas, isDryRun), false)
                .compose(answer -> isDryRun || answer instanceof Unavailable
                        ? Future.succeededFuture(answer)
                        : edit(now -> Planner.rebalance(now, replicas), () -> answer));
    }

    private Answer plan(ClusterView view, int replicas, boolean isDryRun) {
        Placement wanted = Planner.rebalance(view, replicas);
        return lackOfMemory(wanted, "or remove that node").orElseGet(() -> moves(isDryRun, view.moves(wanted)));
    }

    private Optional<Answer> lackOfMemory(Placement wanted, String remedy) {
        return partitions
                .placement()
                .memory()
                .obstacle(wanted)
                .map(why -> new Unavailable(
                        Reason.STORAGE_FULL,
                        why + ": raise its heap or its cap in memory.parts, delete data, " + remedy));
    }

    @Override
    public Future<Answer> remove(String node, boolean isDryRun, boolean isForced) {
        Placement placement = view().placement();
        Optional<String> stranded = strandedGroup(node);
        if (stranded.isPresent() && !isForced) {
            return refuse(
                    "node",
                    "the partition group " + stranded.get()
                            + " is switched off, and too few running nodes have its data"
                            + " without node " + node + ": run all nodes with systems=all until it is copied, or send"
                            + " force=true to give it up");
        }
        if (!view().isPlaced()) {
            return isDryRun
                    ? refuse("dry_run", "a dry run of a removal needs peers.replicas")
                    : removeFromLed(node).map(numbers -> Answer.done(left(node, numbers)));
        }
        if (!placement.nodes().containsKey(node) && !config.peers().names().contains(node)) {
            return refuse(
                    "node",
                    "node must be one of " + String.join(", ", placement.nodes().keySet()));
        }
        List<String> active = placement.nodesIn(PlacedNode.State.ACTIVE);
        if (active.equals(List.of(node))) {
            return refuse("node", "node " + node + " is the last one, and cannot be removed");
        }
        // The copies of a node that is down are lost in any case.
        if (active.contains(node) && active.size() <= placement.replicas() && view().isUp(node) && !isForced) {
            return refuse(
                    "node",
                    "without node "
                            + node
                            + ", partitions would have fewer than their "
                            + placement.replicas()
                            + " replicas: add a node first, or send force=true");
        }
        Function<ClusterView, Placement> removal = now -> Planner.remove(now.placement(), node, now::isUsable);
        Placement wanted = removal.apply(view());
        Optional<Answer> refusal = lackOfMemory(wanted, "add a node first, or send force=true");
        if (refusal.isPresent() && !isForced) {
            return Future.succeededFuture(refusal.get());
        }
        List<Move> moves = view().moves(wanted);
        Supplier<Answer> answer = () -> {
            ClusterState state = now();
            List<String> numbers = state.numbers().stream()
                    .filter(number -> !state.replicas(number).contains(node))
                    .map(Object::toString)
                    .toList();
            return Answer.done(out -> {
                left(node, numbers).write(out);
                out.list("moves", ClusterState.moves(moves));
            });
        };
        return isDryRun ? Future.succeededFuture(answer.get()) : edit(removal, answer);
    }

    @Override
    public Future<Answer> split(String group, int count, boolean isDryRun) {
        return partitions.forks().split(group, count, isDryRun);
    }

    /** A group that is switched off, and whose data most nodes would lack after the removal of {@code node}. */
    private Optional<String> strandedGroup(String node) {
        ClusterView view = view();
        if (view.isPlaced() && view.isUp(node)) {
            // That removal waits until the node has handed over all its files.
            return Optional.empty();
        }
        Predicate<String> stays = Predicate.not(node::equals);
        return partitions.placement().seen().holdersOfSwitchedOff(view).entrySet().stream()
                .filter(holders -> {
                    List<String> due = view.placement()
                            .of(holders.getKey())
                            .map(Assignment::nodes)
                            .orElse(config.peers().names());
                    long left = holders.getValue().stream().filter(stays).count();
                    return due.contains(node) && left <= (due.size() - 1) / 2;
                })
                .map(holders -> GroupKind.having(holders.getKey()).groupName())
                .findFirst();
    }

    /** Removes {@code node} from all partitions led here; completes with those that it has left. */
    private Future<List<String>> removeFromLed(String node) {
        List<HostedPartition> replicas = partitions.replicas().toList();
        List<Future<Boolean>> removals =
                replicas.stream().map(replica -> replica.remove(node)).toList();
        return Future.all(removals)
                .map(done -> replicas.stream()
                        .filter(replica ->
                                removals.get(replicas.indexOf(replica)).result())
                        .map(replica ->
                                String.valueOf(replica.watch().standing().partition()))
                        .toList());
    }

    private ClusterView view() {
        return partitions.cluster();
    }

    private ClusterState now() {
        return new ClusterState(config, partitions, view(), service.format().inUse(), isReachable);
    }

    private Future<Answer> edit(Function<ClusterView, Placement> change, Supplier<Answer> answer) {
        var home = Vertx.currentContext();
        Promise<Answer> done = Promise.promise();
        partitions
                .placement()
                .agent()
                .edit(change, isDone -> home.runOnContext(nothing -> done.complete(isDone ? answer.get() : NO_LEADER)));
        return done.future();
    }

    private static Answer moves(boolean isDryRun, List<Move> moves) {
        return new Answer.Accepted(
                isDryRun ? Answer.Success.DONE : Answer.Success.PENDING,
                out -> out.list("moves", ClusterState.moves(moves)));
    }

    private static Document left(String node, List<String> numbers) {
        return out -> {
            out.text("node", node);
            out.texts("partitions", numbers);
        };
    }

    private static Future<Answer> refuse(String field, String detail) {
        return Future.succeededFuture(new Malformed(FieldType.INVALID_FIELD, field, detail));
    }
}
