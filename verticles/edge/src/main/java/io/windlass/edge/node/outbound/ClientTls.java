package io.windlass.edge.node.outbound;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import io.windlass.kernel.effect.HttpOptions.Tls;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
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

    private static final String FAILED = "the TLS handshake has failed: ";

    /** The type of an alternative name, by RFC 5280. */
    private static final Integer DNS_NAME = 2;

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
            options.setKeyCertOptions(
                    new ClientKey(tls.certificate().text(), tls.key().text()));
        }
        return options;
    }

    /** Passes an unsent request if its server's certificate is for {@code host}, and closes its connection if not. */
    static Future<HttpClientRequest> matched(HttpClientRequest request, String host) {
        String name = host.replaceFirst("\\.$", "");
        String wildcard = name.contains(".") ? "*" + name.substring(name.indexOf('.')) : name;
        try {
            X509Certificate own =
                    (X509Certificate) request.connection().sslSession().getPeerCertificates()[0];
            for (List<?> other : Objects.requireNonNullElse(own.getSubjectAlternativeNames(), List.<List<?>>of())) {
                if (other.get(0).equals(DNS_NAME)
                        && other.get(1) instanceof String text
                        && (text.equalsIgnoreCase(name) || text.equalsIgnoreCase(wildcard))) {
                    return Future.succeededFuture(request);
                }
            }
            throw new CertificateException("the certificate is not for " + host);
        } catch (SSLException | CertificateException refused) {
            request.exceptionHandler(closed -> {}).connection().close();
            return Future.failedFuture(FAILED + refused.getMessage());
        }
    }

    /** Puts the cause of a failed handshake into the message, where Vert.x leaves it out. */
    static Throwable explained(Throwable failure) {
        Throwable cause = failure.getCause();
        if (!(failure instanceof SSLException) || cause == null) {
            return failure;
        }
        // Netty's message is a dump of the bytes.
        String why = cause instanceof NotSslRecordException
                ? "the server does not speak TLS"
                : cause instanceof ClosedChannelException
                        ? "the server has closed the connection"
                        : String.valueOf(cause.getMessage());
        return new SSLException(FAILED + why.replaceAll("(\\w+\\.)+\\w+Exception: ", ""), cause);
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
