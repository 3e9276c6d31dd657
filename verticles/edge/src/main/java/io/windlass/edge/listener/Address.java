package io.windlass.edge.listener;

import io.vertx.core.net.SocketAddress;

/**
 * A network address.
 *
 * @param host name or address
 * @param port the port, 0 for any free one
 */
public record Address(String host, int port) {
    /**
     * Formats {@code host:port} with the port {@code other}; brackets an IPv6 address as in a URL.
     */
    public String withPort(int other) {
        String name = host.indexOf(':') < 0 ? host : "[" + host + "]";
        return name + ":" + other;
    }

    /**
     * The address to listen on; servers of the same {@code protocol} share one free port.
     *
     * @param protocol 1 or more, a number for each protocol
     */
    public SocketAddress socket(int protocol) {
        return port == 0 ? SocketAddress.sharedRandomPort(protocol, host) : SocketAddress.inetSocketAddress(port, host);
    }

    /**
     * The port number for Vert.x: servers that are given the same negative number share one free
     * port.
     *
     * @param protocol 1 or more, a number for each protocol
     */
    public int sharedPort(int protocol) {
        return port == 0 ? -protocol : port;
    }
}
