package io.windlass.edge.http.pages;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.PageToken;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.Read;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Issues and renews tokens: {@code POST /v1/tokens?path=/v1/leaderboards/chess&seconds=600}, or
 * {@code ?user=ann} for an end user.
 *
 * @param callers signs and verifies them
 */
record TokenPage(Callers callers) {
    private static final Problem OTHER_RIGHTS = Problem.of(new Malformed(
            Malformed.FORBIDDEN,
            "previous",
            "previous must be a valid token with the rights of the one that" + " sends the request"));
    private static final Problem NO_STREAM =
            Problem.of(ProblemKind.NOT_FOUND, "this node has no stream with the token previous: open the stream again");

    void issue(HttpServerRequest request, Caller caller) {
        // A request with an Idempotency-Key has waited for the log.
        if (!caller.isInForce()) {
            Responder.send(request.response(), Gate.ENDED);
            return;
        }
        Read<PageToken> read =
                TokenRequest.read(request, caller.principal(), callers.log().nowMillis());
        if (read instanceof Read.Bad<PageToken> bad) {
            Responder.send(request.response(), Problem.of(bad.why()));
            return;
        }
        PageToken token = ((Read.Good<PageToken>) read).value();
        callers.sign(
                token,
                text -> Responder.send(request.response(), 201, MediaTypes.JSON, JsonWriter.write(out -> {
                    out.text("token", text);
                    out.text(
                            "expires_at",
                            Instant.ofEpochSecond(token.expiresAt()).toString());
                })),
                refusal -> Responder.send(request.response(), Problem.of(refusal)));
    }

    /** Whether the token in an answer of {@link #issue} still works. */
    boolean isValid(Buffer answer) {
        return callers.ofToken(answer.toJsonObject().getString("token", "")).isPresent();
    }

    /**
     * Lets the streams that the token {@code previous} has opened on this node go on under the
     * caller's.
     */
    void renew(HttpServerRequest request, Caller caller) {
        Optional<CompletableFuture<Boolean>> offer = callers.ofToken(request.getParam("previous", ""))
                .flatMap(previous -> callers.renewals().offer(previous, caller));
        if (offer.isEmpty()) {
            Responder.send(request.response(), OTHER_RIGHTS);
            return;
        }
        Future.fromCompletionStage(offer.get(), Vertx.currentContext())
                .onSuccess(isTaken -> answerRenewal(request, caller, isTaken));
    }

    private static void answerRenewal(HttpServerRequest request, Caller caller, boolean isTaken) {
        if (isTaken) {
            String end = Instant.ofEpochMilli(caller.expiresAtMillis()).toString();
            NodePages.json(request.response(), out -> out.text("expires_at", end));
        } else {
            Responder.send(request.response(), NO_STREAM);
        }
    }
}
