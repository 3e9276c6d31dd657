package io.windlass.metrics.forward;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.windlass.edge.node.outbound.Egress;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.edge.node.outbound.HttpExchanges;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.Sealing;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Sends the samples that clients, targets and rules add on this node to other stores. Any thread but event loops. */
public final class SampleForwarding {
    /** The header by which a node knows a request that it would forward to itself again. */
    public static final String ROUTE = "Windlass-Route";

    private static final long TURN_MILLIS = 1_000;
    private static final int LAST_SECONDS = 5;
    private static final int CONNECT_MILLIS = 5_000;
    private static final int CONNECTIONS = 128;

    final ForwardSettings settings;
    final SampleRoom room;
    final Sealing sealing;
    final MemoryPool memoryOfSettings;
    final ForwardSender.Shared shared;

    /** The stores that tenants name leave half of the memory to that of the settings. */
    final MemoryPool memoryOfFiles;

    private final Vertx vertx;
    private final Path directory;
    private final Map<Integer, TenantForwarding> tenants = new ConcurrentHashMap<>();
    private volatile long timer = -1;

    /** Queues the samples that {@code stores} get from now on. */
    public SampleForwarding(
            Vertx vertx,
            ForwardSettings settings,
            EgressSettings egress,
            SampleStores stores,
            LongSupplier clock,
            Sealing sealing) {
        this.sealing = sealing;
        this.vertx = vertx;
        this.settings = settings;
        this.room = stores.room();
        this.memoryOfFiles = room.newBuffers();
        this.memoryOfSettings = room.newBuffers();
        this.directory = stores.directory().resolve("forward");
        HttpClientOptions options = new HttpClientOptions().setConnectTimeout(CONNECT_MILLIS);
        HttpExchanges http = new HttpExchanges(
                vertx, new Egress(vertx, egress, options, new PoolOptions().setHttp1MaxSize(CONNECTIONS)));
        this.shared = new ForwardSender.Shared(
                http, vertx.createSharedWorkerExecutor("samples-forward", 2), new LongAdder(), new LongAdder());
        if (settings.isOutside()) {
            room.keepNoSamples();
        }
        stores.whenAdded((tenant, batch) -> of(tenant).add(batch, clock.getAsLong()));
    }

    /** Creates the reader of the outside store, if there is one. */
    public Optional<OutsideStore> outside() {
        return settings.isOutside() ? Optional.of(new OutsideStore(settings, shared.http())) : Optional.empty();
    }

    /** Begins to send, also the queues of earlier runs. Any thread. */
    public Future<Void> start() {
        timer = vertx.setPeriodic(TURN_MILLIS, each -> turn());
        return shared.workers()
                .executeBlocking(
                        () -> {
                            ForwardQueue.names(directory, "[0-9]{1,10}")
                                    .forEach(name -> of(Integer.parseUnsignedInt(name)));
                            return null;
                        },
                        false);
    }

    private void turn() {
        for (ForwardSender sender : senders()) {
            sender.turns.tryStart(() -> shared.workers()
                    .executeBlocking(
                            () -> {
                                sender.drain();
                                sender.queue.force();
                                return null;
                            },
                            false));
        }
    }

    private TenantForwarding of(int tenant) {
        return tenants.computeIfAbsent(tenant, first -> {
            try {
                return new TenantForwarding(tenant, directory.resolve(Integer.toUnsignedString(tenant)), this);
            } catch (IOException failure) {
                throw NoRoomException.disk(SampleRoom.refusal(failure));
            }
        });
    }

    private List<ForwardSender> senders() {
        return tenants.values().stream().flatMap(one -> one.senders().stream()).toList();
    }

    /** The tenants that may have queues. */
    public Set<Integer> tenants() {
        return tenants.keySet();
    }

    /** Follows {@code remote_write} of a tenant's {@code prometheus.yml}. */
    public void follow(int tenant, String file) throws IOException {
        of(tenant).follow(file);
    }

    /** Whether the samples of a request with this {@link #ROUTE} would come back for ever. */
    public boolean isLoop(int tenant, String route) {
        return !route.isEmpty()
                && of(tenant).senders().stream()
                        .anyMatch(sender -> sender.route().equals(route));
    }

    /** The tenants of which the store of the settings lacks more than the last seconds. */
    public List<Integer> behind() {
        return tenants().stream()
                .filter(tenant -> of(tenant).senders().stream()
                        .anyMatch(sender -> sender.to.name().equals(ForwardSettings.NAME) && sender.isBehind()))
                .toList();
    }

    /** The samples that other stores have taken. */
    public long sent() {
        return shared.sent().sum();
    }

    /** The samples that other stores have refused, and those dropped from a queue. */
    public long lost() {
        return shared.lost().sum();
    }

    /** The size of all queues. */
    public long queuedBytes() {
        return senders().stream().mapToLong(sender -> sender.queue.bytes()).sum();
    }

    /** Stops, after sending the queues whose stores answer soon. Any thread. */
    public Future<Void> stop() {
        vertx.cancelTimer(timer);
        return Future.join(senders().stream()
                        .map(one -> one.drain().compose(done -> one.drain()))
                        .toList())
                .timeout(LAST_SECONDS, TimeUnit.SECONDS)
                .transform(done -> shared.workers()
                        .executeBlocking(
                                () -> {
                                    for (ForwardSender sender : senders()) {
                                        sender.queue.closeFile();
                                    }
                                    return null;
                                },
                                false));
    }
}
