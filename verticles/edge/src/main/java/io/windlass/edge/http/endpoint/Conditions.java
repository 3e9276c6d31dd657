package io.windlass.edge.http.endpoint;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.handler.EntityTags;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.partition.Reply;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Handles the entity tags of one request to an endpoint. Used on the connection's event loop. */
record Conditions(HttpServerRequest request, ReplySender sender) {
    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;

    /** Sends a reply, with an {@code ETag} if its document has one. */
    void send(Reply reply) {
        if (sender.handler().isTagged() && reply.answer() instanceof Answer.Accepted accepted) {
            sendTagged(reply, Preconditions.tag(accepted.document()));
        } else {
            sender.send(reply);
        }
    }

    private void sendTagged(Reply reply, String tag) {
        if (!request.response().ended()) {
            request.response().putHeader(HttpHeaders.ETAG, tag);
        }
        int status = sender.handler().hasBody() ? OK : EntityTags.status(request, tag);
        if (status == OK) {
            sender.send(reply);
        } else if (status == NOT_MODIFIED) {
            sender.sendEmpty(status);
        } else {
            sender.send(Problem.of(Answer.rejected(Preconditions.Refusal.PRECONDITION_FAILED)));
        }
    }

    /** The query, with the precondition of a write as a parameter: it is obeyed or refused. */
    String parameters() {
        String query = request.query() == null ? "" : request.query();
        Optional<String> tags = EntityTags.condition(request);
        if (tags.isEmpty() || sender.handler().call().endpoint().method() == Endpoint.Method.GET) {
            return query;
        }
        return query
                + "&"
                + Preconditions.IF_MATCH.name()
                + "="
                + URLEncoder.encode(tags.get(), StandardCharsets.UTF_8);
    }
}
