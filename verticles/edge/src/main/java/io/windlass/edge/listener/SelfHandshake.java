package io.windlass.edge.listener;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Tries a certificate in a TLS handshake in memory, before a connection depends on it. Blocks. */
public final class SelfHandshake {
    private static final int STEPS_MAX = 100;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String ANY_USAGE = "2.5.29.37.0";

    private SelfHandshake() {}

    /**
     * Throws unless a client that has {@code trust} accepts a server that shows {@code pair}.
     *
     * @param isMutual whether the server must accept the pair from the client too
     */
    public static void run(Vertx vertx, PemKeyCertOptions pair, TrustOptions trust, boolean isMutual) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                pair.getKeyManagerFactory(vertx).getKeyManagers(),
                trust.getTrustManagerFactory(vertx).getTrustManagers(),
                null);
        SSLEngine client = context.createSSLEngine();
        SSLEngine server = context.createSSLEngine();
        client.setUseClientMode(true);
        server.setUseClientMode(false);
        server.setNeedClientAuth(isMutual);
        client.beginHandshake();
        server.beginHandshake();
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer plain = ByteBuffer.allocate(BUFFER_BYTES);
        for (int i = 0; i < STEPS_MAX; i++) {
            boolean isClientDone = step(client, toClient, toServer, plain);
            if (step(server, toServer, toClient, plain) && isClientDone) {
                return;
            }
        }
        throw new SSLException("the handshake does not end");
    }

    private static boolean step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plain) throws SSLException {
        switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> engine.getDelegatedTask().run();
            case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
            case NEED_UNWRAP -> {
                engine.unwrap(in.flip(), plain);
                in.compact();
            }
            default -> {
                return true;
            }
        }
        return false;
    }

    /** The first certificate of a chain in PEM. */
    public static X509Certificate leaf(Buffer chain) throws CertificateException {
        Matcher first = Pattern.compile("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----")
                .matcher(chain.toString());
        byte[] pem = Buffer.buffer(first.find() ? first.group() : "").getBytes();
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
    }

    /** Checks the dates and the usage, which a handshake skips for a certificate that is itself trusted. */
    static void checkForServer(Buffer chain) throws CertificateException {
        X509Certificate own = leaf(chain);
        own.checkValidity();
        List<String> usages = own.getExtendedKeyUsage();
        if (usages != null && !usages.contains(SERVER_AUTH) && !usages.contains(ANY_USAGE)) {
            throw new CertificateException("its extended key usage lacks serverAuth");
        }
    }
}
