package io.windlass.server.systems;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.windlass.edge.access.JwtSettings;
import io.windlass.edge.node.outbound.Egress;
import io.windlass.edge.node.outbound.ResponseBody;
import io.windlass.kernel.endpoint.Principal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Reads the public keys of an identity provider, from a file or from its address. */
final class ProviderKeys {
    private static final int KEYS_BYTES_MAX = 1 << 20;
    private static final int KEYS_MILLIS = 10_000;

    private ProviderKeys() {}

    static Supplier<Future<Buffer>> source(OutboundWiring out, JwtSettings jwt) {
        if (!jwt.isRemote()) {
            return () ->
                    out.vertx().executeBlocking(() -> Buffer.buffer(Files.readAllBytes(Path.of(jwt.keys()))), false);
        }
        Egress egress = new Egress(out.vertx(), out.egress(), new HttpClientOptions(), new PoolOptions());
        return () -> egress.request(Principal.OWNER, HttpMethod.GET, jwt.keys(), KEYS_MILLIS)
                .compose(request -> {
                    Future<Buffer> keys =
                            request.response().compose(response -> ResponseBody.read(response, KEYS_BYTES_MAX));
                    request.end();
                    return keys;
                });
    }
}
