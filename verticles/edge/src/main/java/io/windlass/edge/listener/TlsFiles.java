package io.windlass.edge.listener;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLException;

/**
 * The files that TLS needs; changes are picked up while the server runs.
 *
 * @param certificate path of the certificate chain, PEM
 * @param key path of its private key, PEM (PKCS 8)
 */
public record TlsFiles(String certificate, String key) {
    /** The accepted versions of TLS; older ones have known weaknesses (RFC 8996). */
    public static final Set<String> PROTOCOLS = Set.of("TLSv1.2", "TLSv1.3");

    /** Returns Vert.x options that read both files when the server starts. */
    public PemKeyCertOptions pair() {
        return new PemKeyCertOptions().addCertPath(certificate).addKeyPath(key);
    }

    /**
     * Builds Vert.x options from the files' contents; fails if the key does not match the
     * certificate.
     */
    public Future<PemKeyCertOptions> pair(Vertx vertx, Buffer certificateContent, Buffer keyContent) {
        PemKeyCertOptions pair =
                new PemKeyCertOptions().addCertValue(certificateContent).addKeyValue(keyContent);
        return vertx.executeBlocking(() -> {
            try {
                SelfHandshake.run(vertx, pair, new PemTrustOptions().addCertValue(certificateContent), false);
                return pair;
            } catch (SSLException e) {
                throw new IOException("the key in " + key + " is not that of the certificate in " + certificate, e);
            }
        });
    }

    /** The paths of the files. */
    public List<String> paths() {
        return List.of(certificate, key);
    }

    /** Returns server options without client authentication. */
    public static ServerSSLOptions options(PemKeyCertOptions pair) {
        ServerSSLOptions options = new ServerSSLOptions();
        options.setKeyCertOptions(pair);
        options.setEnabledSecureTransportProtocols(PROTOCOLS);
        return options;
    }

    /** Turns TLS on for a port. Handshakes are admitted, since each computes for milliseconds. */
    public void secure(NetServerOptions options) {
        options.setSsl(true)
                .setKeyCertOptions(pair())
                .setEnabledSecureTransportProtocols(PROTOCOLS)
                .setSslEngineOptions(AdmittedHandshake.options());
    }
}
