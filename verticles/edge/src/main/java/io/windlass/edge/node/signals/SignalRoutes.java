package io.windlass.edge.node.signals;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.KnownLeader;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.signal.DeskAddress;
import io.windlass.kernel.signal.SignalBatch;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Carries batches of signals between the desks and the views of all nodes. Any thread.
 *
 * <pre>
 *   between nodes    to a view   0 u8 | feature text | partition u32 | desk u32, start u32 | batch
 *                    to a desk   1 u8 | partition u32 | desk u32, start u32 | batch
 *   partition        its generation u16 | its index in the group u16
 *   batch            line u32 | number u32 | signals to the end
 * </pre>
 */
public final class SignalRoutes {

    private static final int TO_VIEW = 0;
    private static final int TO_DESK = 1;

    private final Network network;
    private final List<Feature<?>> features;
    private final Function<Feature<?>, List<PartitionVerticle>> partitions;
    private final ToIntFunction<Feature<?>> wholeFrom;
    private final List<DeskRun> desks = new CopyOnWriteArrayList<>();
    private final Map<Place, ViewRun<?>> views = new ConcurrentHashMap<>();

    private record Place(String feature, int partition) {}

    /**
     * This node's identity and transport.
     *
     * @param node its name
     * @param start a random number that identifies this run of the node
     * @param link the link to the other nodes
     * @param clock the wall clock
     */
    public record Network(String node, int start, ReplicaLink link, Clock clock) {}

    /**
     * Creates the routes of one node.
     *
     * @param features all features of the node
     * @param partitions returns a feature's partitions in order; empty until its group exists
     */
    public SignalRoutes(
            Network network,
            List<Feature<?>> features,
            Function<Feature<?>, List<PartitionVerticle>> partitions,
            ToIntFunction<Feature<?>> wholeFrom) {
        this.wholeFrom = wholeFrom;
        this.network = network;
        this.features = List.copyOf(features);
        this.partitions = partitions;
        network.link().open(this::received);
    }

    Clock clock() {
        return network.clock();
    }

    /**
     * Returns the desk of {@code feature} for the calling event loop. The feature's group must
     * exist.
     */
    public DeskRun desk(Feature<?> feature) {
        return desks.stream().filter(desk -> desk.serves(feature)).findFirst().orElseGet(() -> open(feature));
    }

    private synchronized DeskRun open(Feature<?> feature) {
        DeskAddress address = new DeskAddress(network.node(), desks.size(), network.start());
        DeskRun desk = new DeskRun(address, feature, this);
        desks.add(desk);
        return desk;
    }

    /** The partitions that a feature's group has now. */
    List<PartitionVerticle> partitions(Feature<?> feature) {
        return partitions.apply(feature);
    }

    int wholeFrom(Feature<?> feature) {
        return wholeFrom.applyAsInt(feature);
    }

    /** A partition as messages name it. */
    private static int place(List<PartitionVerticle> group, int index) {
        return Lineage.generation(group.get(0).settings().number()) << Short.SIZE | index;
    }

    /** The index of a place in {@code group}; empty if it is of another generation. */
    static OptionalInt index(int place, List<PartitionVerticle> group) {
        int index = group.isEmpty() ? -1 : place - place(group, 0);
        return index >= 0 && index < group.size() ? OptionalInt.of(index) : OptionalInt.empty();
    }

    /** Sends a batch to the view of a partition, on whichever node that is. */
    void toView(Feature<?> feature, List<PartitionVerticle> group, int index, DeskAddress desk, SignalBatch batch) {
        KnownLeader.Leader leader = group.get(index).leadership().leader();
        if (leader.isHere()) {
            view(feature, group, index).take(desk, batch);
        } else if (leader.node().isPresent()) {
            Sink head = new Sink(64).u8(TO_VIEW).text(feature.name());
            send(leader.node().get(), head, place(group, index), desk, batch);
        }
    }

    /** Sends a batch to a desk, on whichever node that is. */
    void toDesk(int partition, DeskAddress desk, SignalBatch batch) {
        if (desk.node().equals(network.node())) {
            deliver(partition, desk, batch);
        } else {
            send(desk.node(), new Sink(64).u8(TO_DESK), partition, desk, batch);
        }
    }

    private void send(String to, Sink head, int partition, DeskAddress desk, SignalBatch batch) {
        head.u32(partition).u32(desk.number()).u32(desk.start());
        head.u32(batch.line()).u32(batch.number());
        network.link().send(to, List.of(head.toBytes(), batch.signals()));
    }

    private void received(String from, byte[] message) {
        try {
            Source source = new Source(message);
            if (source.u8() == TO_DESK) {
                int partition = source.u32();
                deliver(partition, new DeskAddress(network.node(), source.u32(), source.u32()), read(source));
            } else {
                String name = source.text();
                int partition = source.u32();
                DeskAddress desk = new DeskAddress(from, source.u32(), source.u32());
                SignalBatch batch = read(source);
                features.stream()
                        .filter(feature -> feature.name().equals(name))
                        .findFirst()
                        .ifPresent(feature -> arrived(feature, partition, desk, batch));
            }
        } catch (RuntimeException | Error exception) {
            InternalErrors.PEER.add(exception);
        }
    }

    private static SignalBatch read(Source source) {
        return new SignalBatch(source.u32(), source.u32(), source.raw(source.remaining()));
    }

    private void arrived(Feature<?> feature, int partition, DeskAddress desk, SignalBatch batch) {
        List<PartitionVerticle> here = partitions.apply(feature);
        OptionalInt index = index(partition, here);
        if (index.isPresent() && here.get(index.getAsInt()).isLocal()) {
            view(feature, here, index.getAsInt()).take(desk, batch);
        }
    }

    private void deliver(int partition, DeskAddress desk, SignalBatch batch) {
        if (desk.start() == network.start() && desk.number() < desks.size()) {
            desks.get(desk.number()).take(partition, batch);
        }
    }

    private ViewRun<?> view(Feature<?> feature, List<PartitionVerticle> group, int index) {
        Place place = new Place(feature.name(), place(group, index));
        ViewRun<?> known = views.get(place);
        if (known != null) {
            return known;
        }
        // The views of its ancestors have ended.
        views.keySet().removeIf(one -> one.feature.equals(feature.name()) && one.partition < place(group, 0));
        return views.computeIfAbsent(
                place,
                any -> new ViewRun<>(
                        feature, group, index, (desk, batch) -> toDesk(place.partition, desk, batch), clock()));
    }
}
