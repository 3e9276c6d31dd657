package io.windlass.edge.listener;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Signs certificates of a test.
 *
 * @param directory where its own certificate is, and a folder for each that it has signed
 */
public record TestAuthority(Path directory) {
    private static final String STORE = "authority.p12";

    /** A new one, in a folder of its own. */
    public static TestAuthority make(Path parent, String name) throws Exception {
        Path directory = Files.createDirectory(parent.resolve(name));
        Path store = directory.resolve(STORE);
        TestCertificate.keytool(store, "-genkeypair", "-alias", "authority", "-dname", "CN=" + name, "-ext", "bc:c");
        new TestCertificate(directory, load(store), certificate(store, "authority")).writeCertificate(Instant.EPOCH);
        return new TestAuthority(directory);
    }

    /** The path of its own certificate. */
    public String path() {
        return directory.resolve("cert.pem").toString();
    }

    /** Signs a certificate of this name and writes its files. */
    public TestCertificate sign(String name, String... options) throws Exception {
        Path own = Files.createTempDirectory(directory, name);
        Path store = Files.copy(directory.resolve(STORE), own.resolve("node.p12"));
        TestCertificate.keytool(
                store,
                Stream.concat(
                                Stream.of(
                                        "-genkeypair",
                                        "-alias",
                                        "node",
                                        "-dname",
                                        "CN=" + name,
                                        "-signer",
                                        "authority"),
                                Stream.of(options))
                        .toArray(String[]::new));
        return new TestCertificate(own, load(store), certificate(store, "node")).write(Instant.EPOCH);
    }

    private static KeyStore load(Path store) throws Exception {
        return KeyStore.getInstance(store.toFile(), TestCertificate.PASSWORD);
    }

    private static X509Certificate certificate(Path store, String alias) throws Exception {
        return (X509Certificate) load(store).getCertificate(alias);
    }
}
