package io.windlass.edge.http.endpoint;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.json.TextSize;
import io.windlass.edge.listener.LargeReply;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.partition.Reply;

/**
 * Renders and writes the reply to one request: a small one on the connection's event loop, a large
 * one on a worker and within the memory for replies.
 */
record ReplySender(EndpointHandler<?> handler, HttpServerResponse response, long startNanos) {
    ReplySender to(HttpServerResponse other) {
        return new ReplySender(handler, other, startNanos);
    }

    void send(Reply reply) {
        if (reply.answer() instanceof Answer.Accepted accepted) {
            JsonWriter.writeUpTo(accepted.document(), LargeReply.SMALL_BYTES)
                    .ifPresentOrElse(body -> write(reply, body), () -> sendLarge(reply, accepted.document()));
        } else {
            answered(Responder.send(response, reply));
        }
    }

    private void sendLarge(Reply reply, Document document) {
        LargeReply unread = new LargeReply(handler.replies(), !handler.hasBody());
        if (!unread.tryHold(TextSize.of(document))) {
            send(Problem.of(unread.refusal()));
            return;
        }
        handler.heavy()
                .run(LargeReply.SMALL_BYTES, () -> JsonWriter.write(document))
                .andThen(rendered -> unread.release())
                .onSuccess(body -> {
                    if (unread.tryHold(body.length())) {
                        write(reply, body).onComplete(any -> unread.release());
                    } else {
                        send(Problem.of(unread.refusal()));
                    }
                })
                .onFailure(this::fail);
    }

    private Future<Void> write(Reply reply, Buffer body) {
        Future<Void> written = Responder.send(response, reply, handler.mediaType(), body);
        answered(response.getStatusCode());
        return written;
    }

    void sendEmpty(int status) {
        if (!response.ended()) {
            var _ = response.setStatusCode(status).end();
        }
        answered(status);
    }

    void send(Problem problem) {
        answered(Responder.send(response, problem));
    }

    void fail(Throwable bug) {
        answered(Responder.fail(response, bug));
    }

    private void answered(int status) {
        handler.meter().answered(status, startNanos);
    }
}
