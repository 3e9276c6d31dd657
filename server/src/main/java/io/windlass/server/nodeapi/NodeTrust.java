package io.windlass.server.nodeapi;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The certificates that a client of a node accepts. */
public final class NodeTrust {
    private NodeTrust() {}

    /** Accepts a certificate for the node's host, from the authority in a PEM file or else from those of the JVM. */
    public static HttpClientOptions of(Optional<Path> authority) throws IOException {
        HttpClientOptions options = new HttpClientOptions();
        return authority.isEmpty()
                ? options
                : options.setTrustOptions(new PemTrustOptions().addCertValue(read(authority.get())));
    }

    /**
     * Accepts this machine's node under any name: by the first certificate of its own file, or by an authority, since
     * it may still show the one before.
     */
    public static HttpClientOptions ofLocal(Path certificate, Optional<Path> authority) throws IOException {
        String first = read(certificate).toString().split("(?<=-----END CERTIFICATE-----)", 2)[0];
        PemTrustOptions trust = new PemTrustOptions().addCertValue(Buffer.buffer(first));
        if (authority.isPresent()) {
            trust.addCertValue(read(authority.get()));
        }
        return new HttpClientOptions().setVerifyHost(false).setTrustOptions(trust);
    }

    private static Buffer read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("there is no file " + file);
        }
        return Buffer.buffer(Files.readAllBytes(file));
    }
}
