package io.windlass.kernel.placement;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.lineage.Lineage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes of a cluster and the places of its partitions. Immutable. Little-endian, in the log, in
 * a node's file and between nodes:
 *
 * <pre>
 *   format u8 | version u64 | cluster text | replicas u8
 *   | nodes u8, each: name text, zone text, address text, number u8, state u8
 *   | partitions u16, each: number u16, founding u8, nodes, target
 *   nodes, target: count u8, then the index of each node u8
 * </pre>
 *
 * @param version counts the changes; 0 for {@link #NONE}
 * @param cluster the id of the cluster's data
 * @param replicas the number of replicas of a partition; 0 for one on every node
 * @param partitions by number, with {@link #OWN_GROUP}
 */
public record Placement(
        long version,
        String cluster,
        int replicas,
        SortedMap<String, PlacedNode> nodes,
        SortedMap<Integer, Assignment> partitions) {
    /** The first {@link io.windlass.kernel.format format} whose nodes know placements. */
    public static final int FORMAT = 3;

    /** The number of the Raft group that holds the placement itself. */
    public static final int OWN_GROUP = 0;

    /** Stands for a cluster in which every node has every partition. */
    public static final Placement NONE = new Placement(0, "", 0, new TreeMap<>(), new TreeMap<>());

    /** The states in the order of their stored numbers. */
    private static final List<PlacedNode.State> STATES =
            List.of(PlacedNode.State.ACTIVE, PlacedNode.State.LEAVING, PlacedNode.State.REMOVED);

    /** The place of a partition, at first that of its parent; empty if it does not exist. */
    public Optional<Assignment> of(int partition) {
        Assignment own = partitions.get(partition);
        return own == null && Lineage.generation(partition) > 0
                ? of(Lineage.parent(partition))
                : Optional.ofNullable(own);
    }

    /** A copy in which those of {@code children} that have an ancestor here take its place. */
    Placement inheriting(Collection<Integer> children) {
        SortedMap<Integer, Assignment> places = new TreeMap<>(partitions);
        children.forEach(child -> of(child).ifPresent(place -> places.put(child, place)));
        places.keySet()
                .removeIf(partition ->
                        children.stream().anyMatch(child -> child > partition && Lineage.descends(child, partition)));
        return with(nodes, places);
    }

    /** Whether a partition has ended in a split. */
    boolean hasChildren(int partition) {
        return partitions.tailMap(partition + 1).keySet().stream()
                .anyMatch(other -> Lineage.descends(other, partition));
    }

    /** The nodes in a state, in the order of their names. */
    public List<String> nodesIn(PlacedNode.State state) {
        return nodes.keySet().stream().filter(name -> is(name, state)).toList();
    }

    /** Whether a node is known and in a state. */
    public boolean is(String node, PlacedNode.State state) {
        return nodes.containsKey(node) && nodes.get(node).state() == state;
    }

    /** Whether a node is known and has not been removed. */
    public boolean has(String node) {
        return nodes.containsKey(node) && !is(node, PlacedNode.State.REMOVED);
    }

    /** Whether the partitions that existed before it are listed, so that it may be edited. */
    public boolean isComplete() {
        return version > 1;
    }

    /** A copy with another number of replicas. */
    Placement withReplicas(int count) {
        return new Placement(version, cluster, count, nodes, partitions);
    }

    Placement with(SortedMap<String, PlacedNode> otherNodes, SortedMap<Integer, Assignment> otherPartitions) {
        return new Placement(version, cluster, replicas, otherNodes, otherPartitions);
    }

    Placement next() {
        return new Placement(version + 1, cluster, replicas, nodes, partitions);
    }

    byte[] encode() {
        Sink sink = new Sink(1 << 10)
                .u8(FORMAT)
                .u64(version)
                .text(cluster)
                .u8(replicas)
                .u8(nodes.size());
        nodes.forEach((name, node) -> sink.text(name)
                .text(node.zone())
                .text(node.address())
                .u8(node.number())
                .u8(STATES.indexOf(node.state())));
        List<String> names = List.copyOf(nodes.keySet());
        sink.u16(partitions.size());
        partitions.forEach((number, place) -> {
            sink.u16(number).u8(place.isFounding() ? 1 : 0);
            for (List<String> some : List.of(place.nodes(), place.target())) {
                sink.u8(some.size());
                some.forEach(name -> sink.u8(Collections.binarySearch(names, name)));
            }
        });
        return sink.toBytes();
    }

    static Placement decode(Source source) {
        Invariant.hold(source.u8() == FORMAT, "a placement has an unknown format");
        Placement read = new Placement(source.u64(), source.text(), source.u8(), new TreeMap<>(), new TreeMap<>());
        for (int left = source.u8(); left > 0; left--) {
            read.nodes.put(
                    source.text(), new PlacedNode(source.text(), source.text(), source.u8(), STATES.get(source.u8())));
        }
        List<String> names = List.copyOf(read.nodes.keySet());
        for (int left = source.u16(); left > 0; left--) {
            int number = source.u16();
            boolean isFounding = source.u8() == 1;
            read.partitions.put(number, new Assignment(some(source, names), some(source, names), isFounding));
        }
        return read;
    }

    private static List<String> some(Source source, List<String> names) {
        List<String> some = new ArrayList<>();
        for (int left = source.u8(); left > 0; left--) {
            some.add(names.get(source.u8()));
        }
        return List.copyOf(some);
    }
}
