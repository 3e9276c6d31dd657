package io.windlass.edge.client;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.binary.CallReply;

/**
 * The answer of an endpoint.
 *
 * @param status the equivalent HTTP status
 * @param isReplayed whether the request was a duplicate, so that this is the original answer
 * @param retryAfterSeconds the suggested delay before a retry; 0 if unknown
 * @param position the value of the HTTP header {@code Windlass-Position}; empty if there is none
 * @param body the JSON body as in HTTP: a result or a problem document
 */
public record CallAnswer(int status, boolean isReplayed, long retryAfterSeconds, String position, Buffer body) {

    /** Copies a reply, whose bytes are valid only while it is handled. */
    static CallAnswer of(CallReply reply) {
        byte[] bytes = new byte[reply.body().readableBytes()];
        reply.body().getBytes(reply.body().readerIndex(), bytes);
        return new CallAnswer(
                reply.status(),
                (reply.flags() & CallReply.REPLAYED) != 0,
                reply.retryAfterSeconds(),
                reply.position(),
                Buffer.buffer(bytes));
    }

    /** The body as an object. */
    public JsonObject json() {
        return body.toJsonObject();
    }
}
