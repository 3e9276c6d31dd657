package io.windlass.edge.cluster;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.windlass.edge.listener.SelfHandshake;
import io.windlass.edge.listener.TlsFiles;
import java.io.IOException;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * Mutual TLS between nodes, which trust a single certificate authority.
 *
 * @param own this node's certificate and key
 * @param authority path of the certificate that has signed all others, PEM
 * @param names the nodes that need a certificate of their own
 */
public record PeerTls(TlsFiles own, String authority, NameCheck names) {
    /** All files, which may change while the node runs. */
    List<String> paths() {
        return List.of(own.certificate(), own.key(), authority);
    }

    /**
     * The TLS options of both sides.
     *
     * @param server for inbound connections
     * @param client for outbound connections
     */
    record Options(ServerSSLOptions server, ClientSSLOptions client) {}

    /**
     * Builds the options from the files' contents; fails if two nodes with them could not connect.
     */
    Future<Options> options(Vertx vertx, List<Buffer> contents) {
        PemTrustOptions trusted = new PemTrustOptions().addCertValue(contents.get(2));
        return own.pair(vertx, contents.get(0), contents.get(1))
                .compose(pair -> vertx.executeBlocking(() -> {
                    try {
                        SelfHandshake.run(vertx, pair, trusted, true);
                    } catch (SSLException e) {
                        throw new IOException(
                                "other nodes would reject the certificate in " + own.certificate() + " ("
                                        + e.getMessage() + "): it must be valid now, come from " + authority
                                        + ", and allow serverAuth and clientAuth",
                                e);
                    }
                    return new Options(serverOptions(pair, trusted), clientOptions(pair, trusted));
                }));
    }

    /** The options for inbound connections. */
    ServerSSLOptions serverOptions() {
        return serverOptions(own.pair(), new PemTrustOptions().addCertPath(authority));
    }

    private static ServerSSLOptions serverOptions(PemKeyCertOptions pair, PemTrustOptions trusted) {
        ServerSSLOptions options = TlsFiles.options(pair).setClientAuth(ClientAuth.REQUIRED);
        options.setTrustOptions(trusted);
        return options;
    }

    private static ClientSSLOptions clientOptions(PemKeyCertOptions pair, PemTrustOptions trusted) {
        ClientSSLOptions options = new ClientSSLOptions().setHostnameVerificationAlgorithm("");
        options.setKeyCertOptions(pair);
        options.setTrustOptions(trusted);
        options.setEnabledSecureTransportProtocols(TlsFiles.PROTOCOLS);
        return options;
    }
}
