package io.windlass.server.production;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A cluster's certificate authority, made with OpenSSL as an operator makes it.
 *
 * @param directory holds {@code NAME.crt} and {@code NAME.key} of the authority and of each host
 */
record Authority(Path directory) {
    private static final String NAME = "authority";
    private static final int DAYS = 3_650;

    static Authority create(Path directory) throws IOException {
        Authority authority = new Authority(Files.createDirectories(directory));
        authority.issue(NAME, DAYS, "");
        return authority;
    }

    /** The PEM file that clients and nodes trust. */
    Path certificate() {
        return directory.resolve(NAME + ".crt");
    }

    /** Issues a certificate for an IP address; returns the path of its files without the ending. */
    Path sign(String address, int days) {
        issue(
                address,
                days,
                " -CA authority.crt -CAkey authority.key -addext basicConstraints=CA:FALSE"
                        + " -addext subjectAltName=IP:"
                        + address);
        return directory.resolve(address);
    }

    /** A context that trusts this authority alone. */
    SSLContext trust() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(certificate())) {
            trusted.setCertificateEntry(
                    NAME, CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private void issue(String name, int days, String options) {
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days " + days
                + " -subj /CN=%1$s -keyout %1$s.key -out %1$s.crt".formatted(name)
                + options;
        Commands.run(directory, command.split(" ", -1));
    }
}
