package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.ClientGrant;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.HttpOptions.Tls;
import io.windlass.kernel.endpoint.Principal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The texts of the files that the options of one request name. */
public final class SecretFiles {
    private static final int BYTES_MAX = 1 << 20;
    private static final String NOT_OWNER = "only tenant 0 may name files of the host";

    private final Map<String, String> texts = new HashMap<>();

    private SecretFiles() {}

    /** Reads the files off the event loop; fails for a tenant other than 0. */
    static Future<SecretFiles> read(Vertx vertx, int tenant, HttpOptions options) {
        List<String> names = options.files();
        SecretFiles files = new SecretFiles();
        if (names.isEmpty()) {
            return Future.succeededFuture(files);
        }
        if (tenant != Principal.OWNER) {
            return Future.failedFuture(NOT_OWNER);
        }
        return vertx.executeBlocking(() -> files.with(names), false);
    }

    /** The text of one secret. Blocks to read its file, which only tenant 0 may name. */
    public static String read(int tenant, Secret secret) throws IOException {
        if (secret.file().isEmpty()) {
            return secret.text();
        }
        if (tenant != Principal.OWNER) {
            throw new IOException(NOT_OWNER);
        }
        return new SecretFiles().with(List.of(secret.file())).text(secret);
    }

    private SecretFiles with(List<String> names) throws IOException {
        for (String name : names) {
            Path file = Path.of(name);
            if (!Files.isRegularFile(file) || !Files.isReadable(file) || Files.size(file) > BYTES_MAX) {
                throw new IOException(name + " is not a readable file of at most 1 MiB");
            }
            texts.put(name, new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip());
        }
        return this;
    }

    String text(Secret secret) {
        return texts.getOrDefault(secret.file(), secret.text());
    }

    /** Keeps the name of the file, so that an empty one does not count as a missing member. */
    private Secret inlined(Secret secret) {
        return new Secret(text(secret), secret.file());
    }

    Tls inlined(Tls tls) {
        return new Tls(
                inlined(tls.authority()),
                inlined(tls.certificate()),
                inlined(tls.key()),
                tls.serverName(),
                tls.isUnverified(),
                tls.protocols());
    }

    ClientGrant inlined(ClientGrant grant) {
        return new ClientGrant(
                grant.url(), inlined(grant.id()), inlined(grant.secret()), grant.parameters(), inlined(grant.tls()));
    }
}
