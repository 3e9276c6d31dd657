package io.windlass.server.config;

import io.windlass.edge.external.kafka.KafkaSettings;
import io.windlass.edge.external.redis.RedisSettings;
import io.windlass.edge.http.HttpSettings;
import io.windlass.edge.kafkawire.WireSettings;
import io.windlass.edge.listener.Address;
import io.windlass.edge.node.hosting.PartitionSettings;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.edge.resp.RespSettings;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.placement.ClusterMemory;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.NodeClock;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import io.windlass.metrics.alerting.notify.NotifierSettings;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The settings of one node.
 *
 * @param peers the other nodes, and the name of this one
 * @param http where HTTP listens and for whom, with its limits
 * @param binary where the binary port listens, with its limits
 * @param resp where the Redis protocol listens, if it does
 * @param queue the port and the backend of the message queue
 * @param kafka where events go, if they do
 * @param ledger where those of the wallet go, if they do
 * @param businessEvents where its business events go, if they do
 * @param exportsAllSystems whether those of the other systems go there too
 * @param redis where scores are mirrored, if they are
 * @param loops its event loops
 * @param groups its groups of partitions
 * @param spreadsKeys whether the leaderboards and Redis keys of a tenant are to use all partitions
 * @param segmentBytes the size of a log segment
 * @param limits the bounds of each partition
 * @param friends the times that live positions follow
 * @param metrics where samples go, and how many there may be
 * @param payments where buyers pay
 * @param ways of alerts to people
 * @param access end users, the owner's rights and the way out
 * @param systems those that the node serves
 * @param memory the division of the heap
 * @param store the object store of the archive, and scheduled backups
 * @param tiles where the console's maps get streets, if they do
 * @param clock the time of what the node logs and deletes
 */
public record NodeConfig(
        PeerConfig peers,
        HttpConfig http,
        BinaryConfig binary,
        Optional<RespSettings> resp,
        QueueConfig queue,
        Optional<KafkaSettings> kafka,
        Optional<KafkaSettings> ledger,
        Optional<KafkaSettings> businessEvents,
        boolean exportsAllSystems,
        Optional<RedisSettings> redis,
        EventLoops loops,
        Groups groups,
        boolean spreadsKeys,
        int segmentBytes,
        Limits limits,
        FriendsConfig friends,
        MetricsConfig metrics,
        PaymentConfig payments,
        NotifierSettings ways,
        AccessConfig access,
        Systems systems,
        MemoryBudget memory,
        StoreConfig store,
        Optional<MapTiles> tiles,
        NodeClock clock) {
    private static final int INBOX_COMMANDS_MAX = 1 << 20;
    private static final int SNAPSHOT_INTERVAL = 10_000;
    private static final int IDS_SEALED_MAX = 1 << 26;

    public static NodeConfig of(Settings given, GroupCounts counts) throws IOException {
        return of(given, counts, new SystemClock());
    }

    public static NodeConfig of(Settings given, GroupCounts counts, Clock system) throws IOException {
        Settings settings = counts.isDrill() ? given.isolated() : given;
        Systems systems = Systems.of(settings);
        Groups groups = Groups.of(settings, counts, systems);
        int partitions = groups.money().partitions();
        MemoryBudget memory =
                MemoryBudget.of(settings, systems, Runtime.getRuntime().maxMemory());
        HttpConfig http = HttpConfig.of(settings, memory);
        int loops = settings.number(Setting.HTTP_LOOPS, 0, 64);
        int segment = PartitionFiles.segmentBytes(settings, memory.heapBytes());
        Limits usual = Limits.DEFAULT;
        Limits limits = new Limits(
                settings.number(Setting.INBOX_COMMANDS, 1, INBOX_COMMANDS_MAX),
                usual.frameEvents(),
                PartitionFiles.frameBytesMax(segment) / 2,
                usual.framesInFlight(),
                usual.waitNanos(),
                state(settings, memory.pool(MemoryPart.MONEY).limit()));
        AccessConfig access = AccessConfig.of(settings, counts, http.isPrivate());
        return new NodeConfig(
                PeerConfig.of(settings, groups.switchedOff(), counts.isBeforeFormat4()),
                http,
                BinaryConfig.of(settings, http.settings()),
                resp(settings, http.settings()).filter(port -> systems.has(Systems.Name.LEADERBOARDS)),
                QueueConfig.of(
                        settings, queue(settings, http.settings()).filter(port -> systems.has(Systems.Name.QUEUE))),
                EnginesConfig.kafka(settings),
                EnginesConfig.ledger(settings),
                EnginesConfig.topic(settings, Setting.WALLET_EVENTS_TOPIC),
                settings.matching(Setting.WALLET_EVENTS_SYSTEMS, "wallet|all", "wallet or all")
                        .equals("all"),
                EnginesConfig.redis(settings).filter(server -> systems.uses(GroupKind.LIVE)),
                EventLoops.of(loops, partitions, Runtime.getRuntime().availableProcessors())
                        .pinned(settings),
                groups,
                settings.matching(Setting.GROUPS_LIVE_LAYOUT, "together|spread", "together or spread")
                        .equals("spread"),
                segment,
                limits,
                FriendsConfig.of(settings),
                MetricsConfig.of(settings),
                PaymentConfig.of(settings),
                NotifierConfig.of(settings, http.settings())
                        .reading(access.egress().files()),
                access,
                systems,
                memory,
                StoreConfig.of(settings, System.getenv()),
                MapTiles.of(settings),
                new NodeClock(system));
    }

    private static Optional<RespSettings> resp(Settings settings, HttpSettings http) {
        return address(settings, Setting.RESP_PORT, http)
                .map(one ->
                        new RespSettings(one, http.tls(), http.sizes().bounds().leavingReserve()));
    }

    private static Optional<WireSettings> queue(Settings settings, HttpSettings http) {
        return address(settings, Setting.QUEUE_PORT, http)
                .map(one -> new WireSettings(
                        one,
                        http.tls(),
                        http.sizes().bounds().leavingReserve(),
                        1_000 * settings.number(Setting.QUEUE_TRANSACTION_SECONDS, 1, Integer.MAX_VALUE / 1_000)));
    }

    /** The address of a port that is off unless it is set. */
    private static Optional<Address> address(Settings settings, Setting port, HttpSettings http) {
        int number = settings.number(port, 0, 65_535);
        return number == 0
                ? Optional.empty()
                : Optional.of(new Address(http.address().host(), number));
    }

    private static Limits.State state(Settings settings, long tableBytes) {
        return new Limits.State(
                settings.count(Setting.SNAPSHOT_BYTES),
                settings.count(Setting.SNAPSHOT_EVENTS),
                tableBytes,
                new Limits.Ids(
                        settings.count(Setting.IDS_HOT), settings.number(Setting.IDS_SEALED, 1, IDS_SEALED_MAX)));
    }

    /** All bounds of the node. */
    public NodeLimits allLimits() {
        int eventBytes = PartitionFiles.log(1, segmentBytes).eventBytesMax();
        return new NodeLimits(http, binary, memory.limits(limits, money(), groups), eventBytes, memory);
    }

    /** The group that every node has. */
    public PartitionGroup money() {
        return groups.money();
    }

    /** One partition of a group. */
    public PartitionSettings partition(PartitionGroup group, int number, List<Feature<?>> features) {
        LogSettings log =
                PartitionFiles.log(number, segmentBytes).writing(groups.writes().get(group.kind()));
        RaftSettings raft = new RaftSettings(peers.node(), peers.names(), log, SNAPSHOT_INTERVAL);
        Limits own = memory.limits(limits, group, groups)
                .keeping(groups.retention().keptNanos(group.kind()))
                .caring(groups.retention().care(group.kind()));
        return new PartitionSettings(group.name(), features, raft, own);
    }

    /** A replica of {@code partition} on this node. */
    public PartitionSettings replica(
            PartitionSettings partition, ReplicaPlacement placement, Supplier<ClusterMemory> room) {
        Integer number = partition.number(); // Boxed once, since every command asks.
        Limits.Budget own = partition.limits().budget();
        Limits.Budget shared = new Limits.Budget(
                own.tables(),
                own.commands(),
                own.queuedBytes(),
                own.cachedBytes(),
                () -> room.get().elsewhere(number),
                () -> room.get().overrun(number));
        return new PartitionSettings(
                partition.group(),
                partition.features(),
                partition.raft().placed(placement),
                partition.limits().within(shared));
    }
}
