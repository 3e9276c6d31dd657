package io.windlass.edge.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ServerSSLOptions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A certificate and its key are taken together or not at all. */
class CertificatesTest {
    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final List<ServerSSLOptions> taken = new ArrayList<>();

    @AfterEach
    void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void aNewCertificateIsTakenWhenItsKeyIsThere() throws Exception {
        TestCertificate first = TestCertificate.make(directory, "first").write(Instant.EPOCH);
        TestCertificate second = TestCertificate.make(directory, "second");
        Certificates certificates = Certificates.of(vertx, first.files(), this::take);
        await(certificates.watch());
        // when only one of two files has been copied over the old ones
        second.writeCertificate(Instant.EPOCH);
        CompletionException refused = assertThrows(CompletionException.class, () -> await(certificates.look()));
        // then nothing is taken
        assertEquals(
                "the key in %s is not that of the certificate in %s"
                        .formatted(first.files().key(), first.files().certificate()),
                refused.getCause().getMessage());
        assertEquals(1, taken.size());
        // and both are when the other one is there
        second.write(Instant.EPOCH);
        await(certificates.look());
        assertEquals(2, taken.size());
        await(certificates.look());
        assertEquals(2, taken.size());
    }

    @Test
    void aServerDoesNotStartWithTheKeyOfAnotherCertificate() throws Exception {
        TestCertificate first = TestCertificate.make(directory, "first").write(Instant.EPOCH);
        TestCertificate.make(directory, "second").writeCertificate(Instant.EPOCH);
        Certificates certificates = Certificates.of(vertx, first.files(), this::take);
        assertThrows(CompletionException.class, () -> await(certificates.watch()));
    }

    @Test
    void aCertificateThatClientsWouldRejectReplacesNoOther() throws Exception {
        TestCertificate first = TestCertificate.make(directory, "first").write(Instant.EPOCH);
        Certificates certificates = Certificates.of(vertx, first.files(), this::take);
        await(certificates.watch());
        TestAuthority authority = TestAuthority.make(directory, "authority");

        for (TestCertificate bad : List.of(
                authority.sign(CertificateDraft.of("expired").expired()),
                authority.sign(CertificateDraft.of("client").onlyForClients()))) {
            new TestCertificate(directory, bad.key(), bad.certificate()).write(Instant.EPOCH);
            String why = assertThrows(CompletionException.class, () -> await(certificates.look()))
                    .getMessage();
            assertTrue(why.contains("clients reject"), why);
        }
        assertEquals(1, taken.size());
    }

    private Future<Boolean> take(ServerSSLOptions options, boolean force) {
        taken.add(options);
        return Future.succeededFuture(true);
    }

    private static void await(Future<Void> future) {
        future.toCompletionStage().toCompletableFuture().join();
    }
}
