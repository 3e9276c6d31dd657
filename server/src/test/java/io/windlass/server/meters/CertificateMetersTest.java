package io.windlass.server.meters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateMetersTest {
    private static final String PEM = """
            -----BEGIN CERTIFICATE-----
            MIIBbTCCAROgAwIBAgIUPJd8mHDuq5WOEbLfuCGyF0hZe9QwCgYIKoZIzj0EAwIw
            DDEKMAgGA1UEAwwBbjAeFw0yNjEyMjIwNzEyNDlaFw00MDA4MzAwNzEyNDlaMAwx
            CjAIBgNVBAMMAW4wWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAASp/Cl6pOCzxwsg
            d8hbJktQP3F7NgnwFo4/ihWVcas1JtNMiWP5P4HsNt8lL5XwvBL1wFf0DrS1RNzE
            J+DHqRbbo1MwUTAdBgNVHQ4EFgQUx22xHctDJbVDbpZ4iUMMHqss7wIwHwYDVR0j
            BBgwFoAUx22xHctDJbVDbpZ4iUMMHqss7wIwDwYDVR0TAQH/BAUwAwEB/zAKBggq
            hkjOPQQDAgNIADBFAiEAwXqox60XSUHGABG1o+YBqkdrFmh6ESM/nhvkWIb9QTUC
            IEylrf7YrEQIIJ0uClw73fx4Q4+4xnxILrlRoiCm0Jvj
            -----END CERTIFICATE-----
            """;
    private static final double END_SECONDS = 2_229_923_569.0;

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void aCertificateThatIsWrittenLaterIsShownWithItsEnd(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("node.crt");
        CertificateMeters.register(registry, file.toString());
        assertEquals(0, end());
        Files.writeString(file, PEM);
        assertEquals(END_SECONDS, end());
    }

    @Test
    void aFileThatIsNoCertificateHasNoEnd(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("node.crt"), "nothing");
        CertificateMeters.register(registry, file.toString());
        assertEquals(0, end());
    }

    private double end() {
        return registry.get("windlass_certificate_end_timestamp_seconds")
                .gauge()
                .value();
    }
}
