package io.windlass.metrics.api;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Problem;

/**
 * An answer on its way to a client.
 *
 * @param type of the body
 */
record ApiAnswer(int status, CharSequence type, Buffer body) {
    static final int BAD_REQUEST = 400;

    private static final CharSequence TEXT =
            HttpHeaders.createOptimized("text/plain; charset=utf-8");

    /** Status 204, without a body. */
    static final ApiAnswer DONE = new ApiAnswer(204, TEXT, Buffer.buffer());

    static ApiAnswer problem(Problem problem) {
        return new ApiAnswer(problem.status(), MediaTypes.PROBLEM, JsonWriter.write(problem));
    }

    static ApiAnswer text(int status, String text) {
        return new ApiAnswer(status, TEXT, Buffer.buffer(text));
    }
}
