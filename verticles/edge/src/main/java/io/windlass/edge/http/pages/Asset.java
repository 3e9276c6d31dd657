package io.windlass.edge.http.pages;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.http.handler.EntityTags;
import io.windlass.edge.http.handler.Responder;

/**
 * A file that every client may read.
 *
 * @param type its media type
 * @param bytes its content
 * @param tag its ETag
 */
public record Asset(String type, Buffer bytes, String tag) {
    private static final int OK = 200;

    public Asset(String type, Buffer bytes) {
        this(type, bytes, '"' + Integer.toHexString(bytes.hashCode()) + '"');
    }

    /** Answers with the file, or with 304 if the client has it. */
    void send(HttpServerRequest request) {
        HttpServerResponse response = request.response();
        response.putHeader(HttpHeaders.ETAG, tag);
        response.putHeader(HttpHeaders.CACHE_CONTROL, DocsPages.ASK_AGAIN);
        int status = EntityTags.status(request, tag);
        if (status == OK) {
            Responder.send(response, OK, type, bytes);
        } else {
            response.setStatusCode(status).end();
        }
    }
}
