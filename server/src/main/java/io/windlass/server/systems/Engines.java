package io.windlass.server.systems;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import io.windlass.edge.external.kafka.KafkaSink;
import io.windlass.edge.external.redis.RedisClient;
import io.windlass.edge.external.redis.RedisPositions;
import io.windlass.edge.external.redis.RedisSets;
import io.windlass.edge.external.redis.RedisSink;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.EventSink;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.spi.locations.Positions;
import io.windlass.kernel.spi.ranks.SortedSets;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.NodeConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The configured external engines, Kafka and Redis. A node starts and runs even if they are down.
 */
public final class Engines {

    /** The prefix of the Redis keys and channels for user locations. */
    private static final String POSITIONS = "friends:";

    private final Optional<EventSink> kafka;
    private final Optional<EventSink> ledger;
    private final Optional<EventSink> business;
    private final Optional<RedisClient> redis;
    private final Optional<EventSink> mirror;
    private final QueueBackend queue;
    private final Clock clock;
    private final Supplier<List<Integer>> partitions;

    /** Starts connecting in the background. */
    public Engines(NodeConfig config, Vertx vertx, NodeService service, MeterRegistry registry) {
        this.clock = config.clock();
        this.partitions = () -> config.groups().of(GroupKind.LIVE).numbers();
        this.kafka = config.kafka()
                .map(settings -> KafkaSink.start(vertx, settings))
                .map(sink -> new HeirFirst(sink.metered(registry), service));
        this.ledger = config.ledger()
                .map(settings -> KafkaSink.start(vertx, settings))
                .map(sink -> new HeirFirst(sink.metered(registry), service));
        this.business = config.businessEvents()
                .map(settings -> KafkaSink.start(
                        vertx,
                        settings,
                        true,
                        type -> config.exportsAllSystems() || WalletFeature.BUSINESS_EVENTS.contains(type)))
                .map(sink -> new HeirFirst(sink.metered(registry), service));
        this.redis = config.redis().map(settings -> RedisClient.start(vertx, settings));
        this.queue = QueueBackend.of(config, vertx);
        this.mirror = redis.map(client -> new RedisSink(client, partitions));
    }

    /** The engines that the events of a partition are sent to. */
    public List<EventSink> sinks(int partition) {
        return GroupKind.having(partition) == GroupKind.MONEY
                ? Stream.of(ledger, business).flatMap(Optional::stream).toList()
                : Stream.of(kafka, mirror).flatMap(Optional::stream).toList();
    }

    static <F> Optional<F> find(List<Feature<?>> features, Class<F> type) {
        return features.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Stops all sinks. */
    public void stop() {
        Stream.of(kafka, ledger, business, mirror).flatMap(Optional::stream).forEach(EventSink::stop);
        queue.stop();
    }

    /** The Redis that ranks are read from. */
    public SortedSets sets() {
        return redis.<SortedSets>map(client -> new RedisSets(client, partitions))
                .orElse(SortedSets.NONE);
    }

    /** The Redis store of user locations, if Redis is configured and {@code isWanted}. */
    Optional<Positions> positions(Vertx vertx, boolean isWanted) {
        return redis.filter(client -> isWanted)
                .<Positions>map(client -> new RedisPositions(vertx, client, clock, POSITIONS));
    }

    public QueueBackend queue() {
        return queue;
    }
}
