package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.ClientGrant;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.HttpOptions.Tls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The texts of the files that the options of one request name. */
final class SecretFiles {

    private final Map<String, String> texts = new HashMap<>();

    private SecretFiles() {}

    /** Reads the files off the event loop; fails for one that the tenant may not name. */
    static Future<SecretFiles> read(Vertx vertx, ReadableFiles readable, int tenant, HttpOptions options) {
        List<String> names = options.files();
        SecretFiles files = new SecretFiles();
        if (names.isEmpty()) {
            return Future.succeededFuture(files);
        }
        return vertx.executeBlocking(
                () -> {
                    for (String name : names) {
                        files.texts.put(name, readable.read(tenant, new Secret("", name)));
                    }
                    return files;
                },
                false);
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
