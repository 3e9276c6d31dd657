package io.windlass.edge.node.outbound;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import io.windlass.kernel.effect.HttpOptions.Tls;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * Translates the TLS options of a request for Vert.x. Its pool shares connections between equal
 * options, and ignores {@code trustAll} when it compares them; so an unverified connection differs
 * by its authorities.
 */
final class ClientTls {
    private static final TrustOptions ANY = TrustOptions.wrap(InsecureTrustManagerFactory.INSTANCE);

    private ClientTls() {}

    /** {@code usual} are the authorities of the node. */
    static ClientSSLOptions of(Tls tls, Optional<TrustOptions> usual) {
        ClientSSLOptions options = new ClientSSLOptions()
                .setEnabledSecureTransportProtocols(new LinkedHashSet<>(tls.protocols()))
                .setHostnameVerificationAlgorithm(tls.isUnverified() ? "" : "HTTPS");
        if (tls.isUnverified()) {
            options.setTrustOptions(new Uncopied(ANY));
        } else if (tls.authority().isEmpty()) {
            usual.map(Uncopied::new).ifPresent(options::setTrustOptions);
        } else {
            options.setTrustOptions(new PemTrustOptions()
                    .addCertValue(Buffer.buffer(tls.authority().text())));
        }
        if (!tls.key().isEmpty()) {
            options.setKeyCertOptions(new PemKeyCertOptions()
                    .setCertValue(Buffer.buffer(tls.certificate().text()))
                    .setKeyValue(Buffer.buffer(tls.key().text())));
        }
        return options;
    }

    /** Makes blocking sockets with the authorities and the key of {@code options}. */
    static SSLSocketFactory sockets(Vertx vertx, ClientSSLOptions options) throws Exception {
        KeyCertOptions key = options.getKeyCertOptions();
        TrustOptions trust = options.getTrustOptions();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                key == null ? null : key.getKeyManagerFactory(vertx).getKeyManagers(),
                trust == null ? null : trust.getTrustManagerFactory(vertx).getTrustManagers(),
                null);
        return context.getSocketFactory();
    }

    /** Authorities that stay equal when Vert.x copies the options. */
    private record Uncopied(TrustOptions trust) implements TrustOptions {
        @Override
        public TrustOptions copy() {
            return this;
        }

        @Override
        public TrustManagerFactory getTrustManagerFactory(Vertx vertx) throws Exception {
            return trust.getTrustManagerFactory(vertx);
        }

        @Override
        public Function<String, TrustManager[]> trustManagerMapper(Vertx vertx) throws Exception {
            return trust.trustManagerMapper(vertx);
        }
    }
}
