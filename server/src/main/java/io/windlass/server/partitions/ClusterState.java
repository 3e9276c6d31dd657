package io.windlass.server.partitions;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.placement.ClusterView;
import io.windlass.kernel.placement.Move;
import io.windlass.kernel.placement.NodeReport;
import io.windlass.kernel.placement.PlacedNode;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.placement.PlacementSettings;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The body of {@code GET /v1/cluster}, as this node sees the cluster. Any thread.
 *
 * @param isReachable whether another node is connected
 */
record ClusterState(
        NodeConfig config, NodePartitions partitions, ClusterView view, int format, Predicate<String> isReachable)
        implements Document {
    @Override
    public void write(DocumentWriter out) {
        Placement placement = view.placement();
        List<Move> moves = view.moves(placement);
        out.number("format", format);
        out.number("replicas", placement.replicas());
        out.list("nodes", names().stream().map(this::node).toList());
        out.list("partitions", numbers().stream().map(this::partition).toList());
        out.list("switched_off", switchedOff());
        out.flag(
                "rebalancing",
                !moves.isEmpty() || !placement.nodesIn(PlacedNode.State.LEAVING).isEmpty());
        out.list("moves", moves(moves));
        out.list("splits", partitions.forks().progress());
        if (view.isPlaced()) {
            out.object("placement", own -> {
                own.number("version", placement.version());
                place(own, Placement.OWN_GROUP);
            });
        }
    }

    /** The moves of partitions; those of the placement's own group are left out. */
    static List<Document> moves(List<Move> moves) {
        return moves.stream()
                .filter(move -> move.partition() != Placement.OWN_GROUP)
                .<Document>map(move -> out -> {
                    out.text("partition", Integer.toString(move.partition()));
                    text(out, "from", move.from());
                    text(out, "to", move.to());
                    out.text("state", state(move));
                    out.number("percent", move.percent().orElse(0));
                })
                .toList();
    }

    private static String state(Move move) {
        if (move.percent().isPresent()) {
            return "copying";
        }
        return move.isSwitchedOff() ? "switched_off" : "waiting";
    }

    /** The partitions that exist, without those that are switched off here. */
    List<Integer> numbers() {
        return config.groups().all().stream()
                .filter(config.groups()::isOn)
                .filter(group -> partitions.groups().stream().anyMatch(own -> own.kind() == group.kind())
                        || view.placement().of(group.first()).isPresent())
                .flatMap(group -> group.numbers().stream())
                .toList();
    }

    /** The first two releases do not report, and have a replica on every node. */
    List<String> replicas(int partition) {
        List<String> known = view.replicas(partition);
        return (known.isEmpty() && !view.isPlaced() ? config.peers().names() : known)
                .stream().sorted().toList();
    }

    private List<String> names() {
        return Stream.concat(config.peers().names().stream(), view.placement().nodes().keySet().stream())
                .filter(name -> !view.placement().is(name, PlacedNode.State.REMOVED))
                .distinct()
                .sorted(Comparator.comparingInt(this::rank))
                .toList();
    }

    /** The order of joining, which is the same on all nodes. */
    private int rank(String name) {
        PlacedNode placed = view.placement().nodes().get(name);
        return placed == null ? Integer.MAX_VALUE : placed.number();
    }

    private Document node(String name) {
        Optional<PlacementSettings> own =
                Optional.ofNullable(view.reports().get(name)).map(NodeReport::settings);
        Optional<PlacedNode> placed =
                Optional.ofNullable(view.placement().nodes().get(name));
        return out -> {
            out.text("name", name);
            text(out, "version", own.map(PlacementSettings::version));
            out.flag("up", name.equals(config.peers().node()) || isReachable.test(name));
            text(
                    out,
                    "zone",
                    own.map(PlacementSettings::zone)
                            .or(() -> placed.map(PlacedNode::zone))
                            .filter(zone -> !zone.isEmpty()));
            out.flag("leaving", view.placement().is(name, PlacedNode.State.LEAVING));
        };
    }

    private Document partition(int number) {
        return out -> {
            out.text("partition", Integer.toString(number));
            out.text("group", GroupKind.having(number).groupName());
            place(out, number);
        };
    }

    private List<Document> switchedOff() {
        return partitions.placement().seen().holdersOfSwitchedOff(view).entrySet().stream()
                .<Document>map(holders -> out -> {
                    out.text("partition", holders.getKey().toString());
                    out.text("group", GroupKind.having(holders.getKey()).groupName());
                    out.texts("holders", holders.getValue());
                })
                .toList();
    }

    private void place(DocumentWriter out, int number) {
        text(out, "leader", partitions.leader(number).or(() -> view.leader(number)));
        out.texts("replicas", replicas(number));
        out.texts("missing", view.missing(number, config.peers().names()));
    }

    private static void text(DocumentWriter out, String name, Optional<String> value) {
        value.ifPresentOrElse(known -> out.text(name, known), () -> out.absent(name));
    }
}
