package io.windlass.edge.http.pages;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.AllowedPaths;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.Credentials;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.field.FieldType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Issues tokens for web pages: {@code POST /v1/tokens?path=/v1/leaderboards/chess&seconds=600}.
 *
 * @param callers holds the signing keys
 */
record TokenPage(Callers callers) implements Consumer<HttpServerRequest> {
    private static final int SECONDS = 600;
    private static final int SECONDS_MAX = 3_600;
    private static final int PATHS_MAX = 16;
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,3}");
    private static final Pattern PLACE = Pattern.compile("/[!-~]{1,500}");

    @Override
    public void accept(HttpServerRequest request) {
        String seconds = request.getParam("seconds", Integer.toString(SECONDS));
        List<String> paths = request.params().getAll("path");
        String word = request.getParam("scope", Endpoint.Scope.READ.word());
        Optional<Endpoint.Scope> scope = scope(word);
        if (!NUMBER.matcher(seconds).matches() || Integer.parseInt(seconds) > SECONDS_MAX) {
            refuse(request, "seconds", "seconds must be a number from 1 to " + SECONDS_MAX);
        } else if (paths.isEmpty() || paths.size() > PATHS_MAX) {
            refuse(request, "path", "path must be given 1 to " + PATHS_MAX + " times");
        } else if (!paths.stream().allMatch(path -> PLACE.matcher(path).matches())) {
            refuse(request, "path", "path must start with / and be percent-encoded");
        } else if (scope.isEmpty()) {
            refuse(request, "scope", "scope must be read, write or score");
        } else {
            make(
                    request,
                    scope.get(),
                    new AllowedPaths(List.copyOf(paths)),
                    Integer.parseInt(seconds));
        }
    }

    private void make(
            HttpServerRequest request, Endpoint.Scope scope, AllowedPaths reach, int seconds) {
        Credentials credentials = Responder.authorization(request);
        if (credentials.authorization().isEmpty()) {
            Responder.send(
                    request.response(),
                    Problem.of(
                            ProblemKind.FORBIDDEN,
                            "a token has a part of a key's rights: send the header"
                                    + " Authorization: Bearer KEY"));
            return;
        }
        Instant end = Instant.now().plusSeconds(seconds);
        Optional<String> token =
                callers.token(
                        credentials.authorization(), Set.of(scope), reach, end.getEpochSecond());
        if (token.isEmpty()) {
            Responder.send(request.response(), Gate.needs(scope));
            return;
        }
        Buffer body =
                JsonWriter.write(
                        out -> {
                            out.text("token", token.get());
                            out.text(
                                    "expires_at",
                                    Instant.ofEpochSecond(end.getEpochSecond()).toString());
                        });
        Responder.send(request.response(), 201, MediaTypes.JSON, body);
    }

    /** A page never gets the rights of an operator. */
    private static Optional<Endpoint.Scope> scope(String word) {
        return List.of(Endpoint.Scope.READ, Endpoint.Scope.WRITE, Endpoint.Scope.SCORE).stream()
                .filter(scope -> scope.word().equals(word))
                .findFirst();
    }

    private static void refuse(HttpServerRequest request, String name, String detail) {
        Malformed why = new Malformed(FieldType.INVALID_FIELD, name, detail);
        Responder.send(request.response(), Problem.of(why));
    }
}
