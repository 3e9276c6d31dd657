package io.windlass.edge.cluster;

import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import io.windlass.edge.listener.Address;
import io.windlass.edge.listener.TlsFiles;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members of a cluster and their peer addresses.
 *
 * @param cluster the cluster name, at most 255 characters like node names; nodes of other clusters
 *     are refused
 * @param node this node's name
 * @param nodes the addresses of all nodes by name, including the one on which this node listens
 * @param tls the mutual TLS settings; if empty, every client of the port is trusted
 * @param bounds the message and queue limits
 * @param advertised the address at which nodes find this one that lack it in their settings; if
 *     empty, it works only with the nodes of its own settings
 */
public record PeerSettings(
        String cluster,
        String node,
        Map<String, Address> nodes,
        Optional<PeerTls> tls,
        PeerBounds bounds,
        Optional<Address> advertised) {
    /** The regular expression of a node's name. */
    public static final String NAME = "[A-Za-z0-9._-]{1,64}";

    /** Every node is connected to every other one. */
    public static final int NODES_MAX = 64;

    private static final int CONNECT_MILLIS = 1_000;
    private static final long HANDSHAKE_SECONDS = 2;
    private static final int NAME_LENGTH_MAX = 255;

    /** Checks that {@code nodes} contains this node and that no name is too long. */
    public PeerSettings {
        nodes = Map.copyOf(nodes);
        if (!nodes.containsKey(node)) {
            throw new IllegalArgumentException(node + " is none of the nodes " + nodes.keySet());
        }
        if (Stream.concat(Stream.of(cluster), nodes.keySet().stream())
                .anyMatch(name -> name.length() > NAME_LENGTH_MAX)) {
            throw new IllegalArgumentException("a name is longer than " + NAME_LENGTH_MAX);
        }
    }

    /** The settings of a node that works only with {@code nodes}. */
    public PeerSettings(
            String cluster, String node, Map<String, Address> nodes, Optional<PeerTls> tls, PeerBounds bounds) {
        this(cluster, node, nodes, tls, bounds, Optional.empty());
    }

    NameCheck names() {
        return tls.map(PeerTls::names).orElse(NameCheck.WARN);
    }

    NetServerOptions serverOptions() {
        Address own = nodes.get(node);
        NetServerOptions options =
                new NetServerOptions().setHost(own.host()).setPort(own.port()).setTcpNoDelay(true);
        tls.map(PeerTls::serverOptions)
                .ifPresent(wanted -> options.setSsl(true)
                        .setClientAuth(wanted.getClientAuth())
                        .setKeyCertOptions(wanted.getKeyCertOptions())
                        .setTrustOptions(wanted.getTrustOptions())
                        .setEnabledSecureTransportProtocols(TlsFiles.PROTOCOLS)
                        .setSslHandshakeTimeout(HANDSHAKE_SECONDS));
        return options;
    }

    /** With TLS, apply {@link PeerTls#options} to the client before it connects. */
    NetClientOptions clientOptions() {
        return new NetClientOptions()
                .setTcpNoDelay(true)
                .setConnectTimeout(CONNECT_MILLIS)
                .setSsl(tls.isPresent())
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS);
    }
}
