package io.windlass.edge.listener;

import io.vertx.core.net.NetServerOptions;
import java.util.Optional;

/** Socket options for ports whose clients stay connected for hours. */
public final class PlainPort {
    private PlainPort() {}

    /**
     * Returns the server options. TCP keep-alive detects dead clients.
     *
     * @param protocol the number by which servers share a port, see {@link Address#sharedPort}
     * @param tls the certificate and key, if the port requires TLS
     */
    public static NetServerOptions options(Address address, int protocol, Optional<TlsFiles> tls) {
        NetServerOptions options = new NetServerOptions()
                .setHost(address.host())
                .setPort(address.sharedPort(protocol))
                .setTcpKeepAlive(true)
                .setTcpNoDelay(true);
        tls.ifPresent(files -> files.secure(options));
        return options;
    }
}
