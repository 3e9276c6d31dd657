package io.windlass.edge.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.base.wire.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;

/**
 * Lets a program beside a node use its {@link PeerFiles}. The node listens on a free port of the
 * loopback address, and writes that and a secret into the file {@code ~relay} of its data
 * directory.
 *
 * <pre>
 *   POST /, with the secret as Authorization    node text | milliseconds u32 | request
 *   200 with the answer, or 504                 the empty node asks for the names of all others
 * </pre>
 */
public final class FileRelay {
    static final String FILE = "~relay";
    static final String HOST = "127.0.0.1";
    private static final int BODY_BYTES_MAX = 4_096;
    private static final int SECRET_BYTES = 32;
    private static final int IDLE_SECONDS = 60;

    private final PeerFiles files;
    private final String secret;

    private FileRelay(PeerFiles files) {
        byte[] drawn = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(drawn);
        this.files = files;
        this.secret = HexFormat.of().formatHex(drawn);
    }

    /** Listens until Vert.x closes. */
    public static Future<Void> start(Vertx vertx, PeerFiles files, Path data) {
        FileRelay relay = new FileRelay(files);
        return vertx.createHttpServer(
                        new HttpServerOptions().setHttp2ClearTextEnabled(false).setIdleTimeout(IDLE_SECONDS))
                .requestHandler(relay::handle)
                .listen(0, HOST)
                .compose(server -> vertx.executeBlocking(() -> relay.announce(data, server.actualPort())))
                .mapEmpty();
    }

    /** Removes the file of an earlier process. */
    public static void withdraw(Path data) throws IOException {
        Files.deleteIfExists(data.resolve(FILE));
    }

    private Path announce(Path data, int port) throws IOException {
        withdraw(data);
        Path file = Files.createFile(
                data.resolve(FILE), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(file, port + " " + secret + "\n");
    }

    private void handle(HttpServerRequest request) {
        byte[] given = Objects.toString(request.getHeader("Authorization"), "").getBytes(UTF_8);
        String length = Objects.toString(request.getHeader("Content-Length"), "");
        if (!MessageDigest.isEqual(given, secret.getBytes(UTF_8))
                || !length.matches("[0-9]{1,4}")
                || Integer.parseInt(length) > BODY_BYTES_MAX) {
            request.response()
                    .setStatusCode(403)
                    .end()
                    .onComplete(any -> request.connection().close());
            return;
        }
        request.body()
                .compose(body ->
                        Vertx.currentContext().executeBlocking(() -> forward(new Source(body.getBytes())), false))
                .onSuccess(answer -> request.response().end(Buffer.buffer(answer)))
                .onFailure(silence -> request.response().setStatusCode(504).end());
    }

    private byte[] forward(Source body) throws IOException {
        String node = body.text();
        if (node.isEmpty()) {
            return String.join("\n", files.nodes()).getBytes(UTF_8);
        }
        Duration patience = Duration.ofMillis(body.u32());
        return files.call(node, body.raw(body.remaining()), patience);
    }
}
