package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.IntConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Reads and decompresses the bodies of responses, up to a limit. */
public final class ResponseBody {
    private static final int PIECE_BYTES = 8_192;

    private ResponseBody() {}

    /** Reads the body of a response with the status 200, or fails beyond {@code bytesMax}. */
    public static Future<Buffer> read(HttpClientResponse response, int bytesMax) {
        return read(response, bytesMax, bytes -> {});
    }

    /** The same; {@code memory} counts the length of each piece, and throws to refuse it. */
    public static Future<Buffer> read(HttpClientResponse response, int bytesMax, IntConsumer memory) {
        if (response.statusCode() != 200) {
            // Vert.x logs the reset of a response that has no handler.
            response.exceptionHandler(reset -> {});
            return Future.failedFuture("server returned HTTP status " + response.statusCode());
        }
        return readAny(response, bytesMax, memory);
    }

    /** The same, whatever the status is. */
    public static Future<Buffer> readAny(HttpClientResponse response, int bytesMax, IntConsumer memory) {
        Promise<Buffer> whole = Promise.promise();
        Buffer body = Buffer.buffer();
        response.exceptionHandler(whole::tryFail);
        response.handler(piece -> {
            try {
                if (body.length() + piece.length() > bytesMax) {
                    whole.tryFail(tooLong(bytesMax));
                } else if (!whole.future().isComplete()) {
                    memory.accept(piece.length());
                    body.appendBuffer(piece);
                }
            } catch (RuntimeException refused) {
                whole.tryFail(refused);
            }
            if (whole.future().failed()) {
                response.request().connection().close();
            }
        });
        response.endHandler(end -> whole.tryComplete(body));
        String encoding = String.valueOf(response.getHeader(HttpHeaders.CONTENT_ENCODING));
        return encoding.matches("(?i)(x-)?(gzip|deflate)")
                ? whole.future().compose(packed -> inflated(packed, encoding.matches("(?i).*gzip"), bytesMax, memory))
                : whole.future();
    }

    /** Netty's decompressor takes a stream that is cut for a whole one; these check its end. */
    private static Future<Buffer> inflated(Buffer packed, boolean isGzip, int bytesMax, IntConsumer memory) {
        InputStream raw = new ByteArrayInputStream(packed.getBytes());
        Buffer body = Buffer.buffer();
        byte[] piece = new byte[PIECE_BYTES];
        try (InputStream in = isGzip ? new GZIPInputStream(raw, PIECE_BYTES) : new InflaterInputStream(raw)) {
            for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
                if (body.length() + length > bytesMax) {
                    return Future.failedFuture(tooLong(bytesMax));
                }
                memory.accept(length);
                body.appendBytes(piece, 0, length);
            }
            return Future.succeededFuture(body);
        } catch (IOException broken) {
            return Future.failedFuture("the compressed page is cut or damaged");
        }
    }

    private static String tooLong(int bytesMax) {
        return "the page has more than " + bytesMax + " bytes";
    }
}
