package io.windlass.edge.binary;

import io.vertx.core.net.NetServerOptions;
import io.windlass.base.layout.ScoreLayout;
import io.windlass.edge.listener.Address;
import io.windlass.edge.listener.ConnectionBounds;
import io.windlass.edge.listener.TlsFiles;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The address and the limits of a node's binary port.
 *
 * @param address where to listen
 * @param tls the certificate and key, if the port requires TLS
 * @param bodyBytesMax how long the body of a call may be
 * @param credit the flow-control window of a client, see {@link Credit}
 * @param connections the connection limits, shared with the other ports
 * @param times the timeouts
 */
public record BinarySettings(
        Address address,
        Optional<TlsFiles> tls,
        int bodyBytesMax,
        int credit,
        ConnectionBounds connections,
        BinaryTimes times) {
    /** The highest number of items in a frame. */
    public static final int ITEMS_MAX = 8_192;

    /** The maximum payload size: {@link #ITEMS_MAX} of the largest items, plus headroom. */
    public static final int PAYLOAD_BYTES_MAX = ITEMS_MAX * ScoreLayout.BYTES + 64 * 1_024;

    /** The default credit: four full frames. */
    public static final int CREDIT = 4 * ITEMS_MAX;

    private static final int PROTOCOL = 2;

    NetServerOptions options() {
        NetServerOptions options = new NetServerOptions()
                .setHost(address.host())
                .setPort(address.sharedPort(PROTOCOL))
                .setTcpNoDelay(true);
        tls.ifPresent(files -> files.secure(options));
        options.setSslHandshakeTimeout(times.hello().toMillis()).setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        return options;
    }
}
