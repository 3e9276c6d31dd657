package io.windlass.metrics.remote;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.windlass.edge.node.outbound.RetryAfter;
import java.util.regex.Pattern;

/** The response of the remote store. */
record StoreAnswer(int status, String words, long retryAfterSeconds) {
    private static final int WORDS_MAX = 200;

    /** The errors with which Prometheus undoes a request for one of its samples. */
    private static final Pattern UNDONE =
            Pattern.compile("out of order sample|out of bounds|too old sample|duplicate sample");

    boolean isUndone() {
        return UNDONE.matcher(words).find();
    }

    static Future<StoreAnswer> read(HttpClientResponse response) {
        Buffer words = Buffer.buffer();
        response.handler(piece -> words.appendBuffer(piece, 0, Math.min(piece.length(), WORDS_MAX - words.length())));
        return response.end()
                .map(end ->
                        new StoreAnswer(response.statusCode(), words.toString().strip(), RetryAfter.seconds(response)));
    }
}
