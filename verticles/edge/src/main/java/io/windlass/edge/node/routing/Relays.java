package io.windlass.edge.node.routing;

import io.vertx.core.Future;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.edge.cluster.relay.PageOrigin;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.Uploads;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** The parts of a node's service that depend on which replicas it has. Any thread. */
public final class Relays implements Uploads {
    private final HostedGroups groups;
    private final Map<String, Future<Void>> hosting = new ConcurrentHashMap<>();
    private final Map<String, List<PartitionVerticle>> given = new ConcurrentHashMap<>();
    private final List<Consumer<String>> onSplit = new CopyOnWriteArrayList<>();
    private volatile Optional<Relay> relay = Optional.empty();

    /** The memory for relayed tasks and their results. */
    public record Budget(MemoryPool memory) {}

    Relays(HostedGroups groups) {
        this.groups = groups;
    }

    void join(Relay joined) {
        relay = Optional.of(joined);
    }

    /** A node that lacks any replica has joined a cluster. */
    Relay relay() {
        return relay.orElseThrow();
    }

    /** Hosts a group as soon as this node has the shared tables of its lowest partition, and {@code wholeFrom}. */
    Future<Void> host(
            String group,
            List<PartitionVerticle> partitions,
            Future<Integer> wholeFrom,
            Consumer<PartitionVerticle> onHosted) {
        List<PartitionVerticle> fresh = new ArrayList<>(partitions);
        fresh.removeAll(Objects.requireNonNullElse(given.put(group, partitions), List.of()));
        fresh.forEach(
                partition -> partition.onLocalChange(() -> partition.watches().departed()));
        List<Future<Void>> tables = fresh.stream().map(this::follow).toList();
        Future<Void> lowest = fresh.size() < partitions.size() ? hosting.get(group) : tables.get(0);
        hosting.put(group, lowest.compose(known -> wholeFrom).map(count -> {
            boolean isSplit =
                    groups.all().stream().anyMatch(one -> one.settings().group().equals(group));
            groups.host(group, partitions, count);
            fresh.forEach(onHosted);
            if (isSplit) {
                onSplit.forEach(listener -> listener.accept(group));
            }
            return null;
        }));
        return hosting.get(group);
    }

    void whenSplit(Consumer<String> listener) {
        onSplit.add(listener);
    }

    private Future<Void> follow(PartitionVerticle partition) {
        return relay.isPresent() ? TableFollower.start(relay.get(), partition) : Future.succeededFuture();
    }

    /**
     * Runs {@code task} once a group that waits for its tables is hosted; at once for any other.
     */
    void whenHosted(String group, Runnable task) {
        hosting.getOrDefault(group, Future.succeededFuture()).onComplete(hosted -> task.run());
    }

    /** Runs {@code task} once the first group is hosted; at once if none waits for its tables. */
    void whenAnyHosted(Runnable task) {
        Future.any(List.copyOf(hosting.values())).onComplete(hosted -> task.run());
    }

    @Override
    public Optional<Page.Relayed> relay(Feature<?> feature, Route route, PageRequest request) {

        if (!groups.home(feature).isThere()) {
            return Optional.empty();
        }
        PageOrigin origin = (PageOrigin) Origin.of(request).orElseThrow();
        return groups.find(feature, route)
                .filter(partition -> !partition.isLocal())
                .map(partition -> new RelayedUpload(relay(), feature, partition, origin));
    }

    /** Finds a partition of this node. */
    public interface PartitionsByNumber extends IntFunction<Optional<PartitionVerticle>> {}
}
