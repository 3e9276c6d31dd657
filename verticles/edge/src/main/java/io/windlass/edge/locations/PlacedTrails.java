package io.windlass.edge.locations;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Source;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.spi.locations.Trails;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each location history on the nodes that have a replica of its user's partition. A new
 * replica fetches the history, and a former one deletes it. Without a placement every node has all
 * steps in one common store, which is still read afterwards. Any thread.
 */
public final class PlacedTrails implements Trails {
    private static final Logger LOG = LoggerFactory.getLogger(PlacedTrails.class);
    private static final long TURN_MILLIS = 250;

    /**
     * A former replica keeps its files so long after the last use, since a new one may need them.
     */
    private static final long LINGER_NANOS = 120_000_000_000L;

    private final TrailStore common;
    private final TrailHolders places;
    private final ReplicaLink link;
    private final Path directory;
    private final BiFunction<TrailPeers, Path, TrailStore> opener;
    private final Map<Integer, PartitionTrails> stores = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    /**
     * Starts following the placement.
     *
     * @param directory that of {@code common}; each partition gets one in it
     * @param opener opens a store in a directory
     */
    public PlacedTrails(
            Vertx vertx,
            TrailStore common,
            TrailHolders places,
            ReplicaLink link,
            Path directory,
            BiFunction<TrailPeers, Path, TrailStore> opener) {
        this.common = common;
        this.places = places;
        this.link = link;
        this.directory = directory;
        this.opener = opener;
        link.open(this::received);
        later(vertx);
    }

    private void later(Vertx vertx) {
        vertx.setTimer(TURN_MILLIS, timer -> {
            if (isClosed) {
                return;
            }
            vertx.executeBlocking(this::turn, false)
                    .onFailure(problem -> LOG.error("histories cannot move: {}", problem.toString()))
                    .onComplete(done -> {
                        if (!isClosed) {
                            later(vertx);
                        }
                    });
        });
    }

    private synchronized Void turn() throws IOException {
        for (int partition : isClosed ? List.<Integer>of() : places.partitions()) {
            List<String> replicas = places.replicas().apply(partition);
            boolean isHere = replicas.contains(places.self());
            Path own = directory.resolve(Integer.toString(partition));
            if (!stores.containsKey(partition) && (isHere || Files.isDirectory(own))) {
                stores.put(
                        partition,
                        new PartitionTrails(partition, link, own, wire -> opener.apply(peers(wire, partition), own)));
            }
            PartitionTrails trails = stores.get(partition);
            if (isHere) {
                trails.keep();
            } else if (trails != null
                    && !replicas.isEmpty()
                    && trails.idleNanos() > LINGER_NANOS
                    && replicas.stream().allMatch(link::isReachable)) {
                stores.remove(partition)
                        .store()
                        .close()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
                trails.delete();
            }
        }
        return null;
    }

    private TrailPeers peers(ReplicaLink wire, int partition) {
        return new TrailPeers(
                wire,
                () -> places.otherReplicas(partition),
                () -> Stream.concat(places.otherReplicas(partition).stream(), places.others().stream())
                        .distinct()
                        .toList());
    }

    private void received(String node, byte[] bytes) {
        Source source = new Source(bytes);
        int partition = source.u32();
        byte[] message = source.raw(source.remaining());
        PartitionTrails trails = stores.get(partition);
        if (trails == null || !trails.take(node, message)) {
            TrailCatchUp.refusal(message)
                    .ifPresent(none -> link.send(node, List.of(PartitionTrails.head(partition), none)));
        }
    }

    @Override
    public void add(Thing thing, Location step) {
        PartitionTrails trails = stores.isEmpty() ? null : stores.get(places.of(thing));
        // A node without a placement has such a directory from the backup of a placed cluster.
        boolean isPlaced =
                trails != null && !places.replicas().apply(places.of(thing)).isEmpty();
        (isPlaced ? trails.store() : common).add(thing, step);
    }

    @Override
    public Optional<Trails> of(Thing thing) {
        int partition = places.of(thing);
        PartitionTrails trails = stores.get(partition);
        boolean isWhole = trails == null ? places.replicas().apply(partition).isEmpty() : trails.isWhole();
        return isWhole ? Optional.of(this) : Optional.empty();
    }

    @Override
    public void erase(Id128 thing, long untilNanos) {
        all().forEach(store -> store.erase(thing, untilNanos));
    }

    /** A key does not tell its partition, so all stores are asked; each finds it in one step. */
    @Override
    public void read(
            Id128 thing, long fromNanos, long toNanos, int countMax, Consumer<Optional<List<Location>>> onRead) {
        List<Future<Optional<List<Location>>>> parts = all().stream()
                .map(store -> Future.<Optional<List<Location>>>future(
                        part -> store.read(thing, fromNanos, toNanos, countMax, part::complete)))
                .toList();
        Future.all(parts)
                .onSuccess(done ->
                        onRead.accept(merge(parts.stream().map(Future::result).toList(), countMax)));
    }

    private static Optional<List<Location>> merge(List<Optional<List<Location>>> parts, int countMax) {
        if (parts.stream().anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        return Optional.of(parts.stream()
                .flatMap(part -> part.orElseThrow().stream())
                .distinct()
                .sorted(TrailFiles.OLDEST_FIRST)
                .limit(countMax)
                .toList());
    }

    /** Begins or continues the repair of a file, whose path is relative to the data directory. */
    public void repair(Path file) {
        all().forEach(store -> store.repair(file));
    }

    private List<TrailStore> all() {
        return Stream.concat(Stream.of(common), stores.values().stream().map(PartitionTrails::store))
                .toList();
    }

    /** Whether this node has all histories of a partition; true for one without users. */
    public boolean isWhole(int present) {
        int partition = Lineage.root(present);
        PartitionTrails trails = stores.get(partition);
        return trails == null ? !places.partitions().contains(partition) : trails.isWhole();
    }

    /** Flushes the queued steps and closes the files. */
    public Future<Void> close() {
        isClosed = true;
        return Future.join(all().stream().map(TrailStore::close).toList()).mapEmpty();
    }
}
