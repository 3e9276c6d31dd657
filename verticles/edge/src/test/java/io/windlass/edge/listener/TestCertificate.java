package io.windlass.edge.listener;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * A certificate of a test, with its key.
 *
 * @param directory where its files are
 */
public record TestCertificate(Path directory, PrivateKey key, X509Certificate certificate) {
    /** A new one that signs itself; its files are not written. */
    public static TestCertificate make(Path directory, String name) throws Exception {
        return CertificateDraft.of(name).signItself(directory);
    }

    /** Returns a store that holds it and its key, under an empty password. */
    public KeyStore store() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("node", key, new char[0], new X509Certificate[] {certificate});
        return store;
    }

    /** The files as a server takes them. */
    public TlsFiles files() {
        return new TlsFiles(
                directory.resolve("cert.pem").toString(),
                directory.resolve("key.pem").toString());
    }

    /** Writes its files as if at this time. */
    public TestCertificate write(Instant time) throws Exception {
        writeCertificate(time);
        write("key.pem", "PRIVATE KEY", key.getEncoded(), time);
        return this;
    }

    /** Writes the public certificate. */
    void writeCertificate(Instant time) throws Exception {
        write("cert.pem", "CERTIFICATE", certificate.getEncoded(), time);
    }

    /** Connects to a server of this machine, and trusts this certificate alone. */
    public SSLSocket connect(int port, String protocol) throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("node", certificate);
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
        socket.setEnabledProtocols(new String[] {protocol});
        socket.startHandshake();
        return socket;
    }

    /** Whether a server of this machine shows it. */
    public boolean isShownAt(int port) {
        try (SSLSocket socket = connect(port, "TLSv1.3")) {
            X509Certificate shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
            return shown.getSerialNumber().equals(certificate.getSerialNumber());
        } catch (Exception notYet) {
            return false;
        }
    }

    private void write(String name, String kind, byte[] bytes, Instant time) throws IOException {
        String text = "-----BEGIN "
                + kind
                + "-----\n"
                + Base64.getMimeEncoder().encodeToString(bytes)
                + "\n-----END "
                + kind
                + "-----\n";
        Files.writeString(directory.resolve(name), text);
        Files.setLastModifiedTime(directory.resolve(name), FileTime.from(time));
    }
}
