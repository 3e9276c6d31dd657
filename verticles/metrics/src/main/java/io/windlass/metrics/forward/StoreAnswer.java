package io.windlass.metrics.forward;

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

    boolean isTaken() {
        return status / 100 == 2;
    }

    /** Whether parts of the request may be taken. */
    boolean isUndone() {
        return status == 413 || UNDONE.matcher(words).find();
    }

    /** Whether the samples themselves are refused. A wrong login or path can be mended, so they wait for that. */
    boolean isRefused() {
        return switch (status) {
            case 400, 409, 413, 422 -> true;
            // Prometheus answers so to some samples that it will never take, which would block the rest.
            case 500 -> isUndone() || words.contains("native histograms are disabled");
            default -> false;
        };
    }

    static Future<StoreAnswer> read(HttpClientResponse response) {
        Buffer words = Buffer.buffer();
        response.handler(piece -> words.appendBuffer(piece, 0, Math.min(piece.length(), WORDS_MAX - words.length())));
        return response.end()
                .map(end ->
                        new StoreAnswer(response.statusCode(), words.toString().strip(), RetryAfter.seconds(response)));
    }
}
