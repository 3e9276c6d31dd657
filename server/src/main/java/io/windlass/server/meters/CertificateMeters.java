package io.windlass.server.meters;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;

/** Exposes the expiry times of the configured certificates. */
public final class CertificateMeters {
    private CertificateMeters() {}

    /** Registers a metric for a PEM file, which is read at each scrape: it may be replaced. */
    public static void register(MeterRegistry registry, String file) {
        Path path = Path.of(file);
        Gauge.builder("windlass_certificate_end_timestamp_seconds", () -> endSeconds(path))
                .description("Expiry of the first certificate in a file, in seconds"
                        + " since 1970; 0 if the file cannot be read")
                .tag("file", file)
                .register(registry);
    }

    private static long endSeconds(Path file) {
        try (InputStream pem = Files.newInputStream(file)) {
            long end = Long.MAX_VALUE;
            for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                Instant notAfter = ((X509Certificate) one).getNotAfter().toInstant();
                end = Math.min(end, notAfter.getEpochSecond());
            }
            return end == Long.MAX_VALUE ? 0 : end;
        } catch (IOException | CertificateException e) {
            return 0;
        }
    }
}
