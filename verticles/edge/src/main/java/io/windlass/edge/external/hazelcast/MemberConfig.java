package io.windlass.edge.external.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import io.windlass.edge.listener.Address;
import java.util.Map;
import java.util.UUID;

/** The configuration of Hazelcast: a fixed list of members, few threads and no telemetry. */
final class MemberConfig {
    /** The connect timeout after which Hazelcast skips a member address. */
    private static final int CONNECT_SECONDS = 1;

    /** The heartbeat timeout after which a member is evicted; Hazelcast's default is a minute. */
    static final int SILENCE_SECONDS = 10;

    private static final Map<String, String> PROPERTIES = Map.ofEntries(
            // Disable telemetry.
            Map.entry("hazelcast.phone.home.enabled", "false"),
            Map.entry("hazelcast.health.monitoring.level", "OFF"),
            // Bind only to the configured address, IPv4 or IPv6.
            Map.entry("hazelcast.socket.bind.any", "false"),
            Map.entry("hazelcast.socket.client.bind", "false"),
            Map.entry("hazelcast.prefer.ipv4.stack", "false"),
            // A small, rarely changing map needs few threads and partitions.
            Map.entry("hazelcast.partition.count", "13"),
            Map.entry("hazelcast.io.thread.count", "1"),
            Map.entry("hazelcast.event.thread.count", "1"),
            Map.entry("hazelcast.operation.thread.count", "1"),
            Map.entry("hazelcast.operation.generic.thread.count", "1"),
            Map.entry("hazelcast.operation.response.thread.count", "1"),
            Map.entry("hazelcast.heartbeat.interval.seconds", "1"),
            Map.entry("hazelcast.max.no.heartbeat.seconds", "" + SILENCE_SECONDS),
            // The node shuts Hazelcast down itself.
            Map.entry("hazelcast.shutdownhook.enabled", "false"),
            // Members that started separately find each other within seconds, not minutes.
            Map.entry("hazelcast.wait.seconds.before.join", "0"),
            Map.entry("hazelcast.merge.first.run.delay.seconds", "5"),
            Map.entry("hazelcast.merge.next.run.delay.seconds", "5"));

    static {
        // A system property, because Hazelcast logs before it reads its configuration.
        System.setProperty("hazelcast.logging.type", "slf4j");
    }

    private MemberConfig() {}

    static Config of(DirectorySettings settings) {
        Config config = new Config();
        PROPERTIES.forEach(config::setProperty);
        config.setProperty("hazelcast.local.localAddress", settings.listen());
        config.setClusterName(settings.cluster());
        config.getMetricsConfig().setEnabled(false);
        NoJavaObjects.in(config);
        // Vert.x needs this attribute to identify a member that it did not create.
        config.getMemberAttributeConfig()
                .setAttribute("__vertx.nodeId", UUID.randomUUID().toString());
        network(config.getNetworkConfig(), settings);
        return config;
    }

    private static void network(NetworkConfig network, DirectorySettings settings) {
        Address own = settings.own();
        network.setPort(own.port()).setPortAutoIncrement(false).setPublicAddress(own.withPort(own.port()));
        JoinConfig join = network.getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig()
                .setEnabled(true)
                .setConnectionTimeoutSeconds(CONNECT_SECONDS)
                .setMembers(settings.members().values().stream()
                        .map(one -> one.withPort(one.port()))
                        .toList());
    }
}
