package io.windlass.edge.listener;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Signs certificates of a test.
 *
 * @param own its own certificate, whose directory has a folder for each that it has signed
 */
public record TestAuthority(TestCertificate own) {
    /** A new one, in a folder of its own. */
    public static TestAuthority make(Path parent, String name) throws Exception {
        TestCertificate own =
                CertificateDraft.of(name).ofAuthority().signItself(Files.createDirectory(parent.resolve(name)));
        own.writeCertificate(Instant.EPOCH);
        return new TestAuthority(own);
    }

    /** The path of its own certificate. */
    public String path() {
        return own.files().certificate();
    }

    /** Signs a certificate of this name and writes its files. */
    public TestCertificate sign(String name) throws Exception {
        return sign(CertificateDraft.of(name));
    }

    /** Signs a certificate and writes its files. */
    public TestCertificate sign(CertificateDraft draft) throws Exception {
        return draft.sign(Files.createTempDirectory(own.directory(), "signed"), own)
                .write(Instant.EPOCH);
    }
}
