package io.windlass.edge.http;

import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import io.windlass.edge.http.connection.HttpSizes;
import io.windlass.edge.http.connection.HttpTimes;
import io.windlass.edge.http.socket.StreamLimits;
import io.windlass.edge.listener.Address;
import io.windlass.edge.listener.TlsFiles;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The address and the limits of a node's HTTP port.
 *
 * @param address where to listen
 * @param tls the certificate and key, if the port requires TLS
 * @param sizes the size and connection limits
 * @param times the timeouts
 * @param stream the limits of each WebSocket
 * @param origins the sites whose pages may call without a token, such as {@code https://a.example}
 */
public record HttpSettings(
        Address address,
        Optional<TlsFiles> tls,
        HttpSizes sizes,
        HttpTimes times,
        StreamLimits stream,
        List<String> origins) {
    private static final int CHUNK_BYTES_MAX = 64 * 1_024;
    private static final int CLOSING_SECONDS = 2;
    private static final int PROTOCOL = 1;
    private static final int FRAMES_TO_MESSAGE = 2;

    /** Returns settings with the default limits and no TLS. */
    public static HttpSettings of(String host, int port) {
        return new HttpSettings(
                new Address(host, port),
                Optional.empty(),
                HttpSizes.USUAL,
                HttpTimes.USUAL,
                StreamLimits.USUAL,
                List.of());
    }

    SocketAddress socket() {
        return address.socket(PROTOCOL);
    }

    HttpServerOptions options() {
        HttpServerOptions options = new HttpServerOptions()
                .setAlpnVersions(List.of(HttpVersion.HTTP_1_1))
                .setHttp2ClearTextEnabled(false)
                .setMaxHeaderSize(sizes.header())
                .setMaxInitialLineLength(sizes.line())
                .setMaxChunkSize(CHUNK_BYTES_MAX)
                .setTcpNoDelay(true)
                .setHandle100ContinueAutomatically(false)
                // A frame beyond its limit ends the connection without a close code.
                .setMaxWebSocketFrameSize(FRAMES_TO_MESSAGE * stream.messageBytes())
                .setMaxWebSocketMessageSize(stream.messageBytes())
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                .setWebSocketClosingTimeout(CLOSING_SECONDS);
        tls.ifPresent(files -> files.secure(options));
        options.setUseAlpn(false)
                .setSslHandshakeTimeout(times.header().toMillis())
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        return options;
    }
}
