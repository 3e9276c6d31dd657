package io.windlass.metrics.api;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.http.handler.DescribedHandler;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.openapi.DescribedPath;
import io.windlass.edge.request.KeyUse;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.ingest.ContentEncoding;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.ingest.push.GroupingKey;
import io.windlass.metrics.ingest.push.PushedGroup;
import io.windlass.metrics.ingest.push.Pushgateway;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.NoRoomException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The paths of the Pushgateway, which the leader answers, and the list of pushed groups. */
public final class PushHandlers {
    private static final int BODY_BYTES = 2 << 20;
    private static final int OK = 200;
    private static final int ACCEPTED = 202;
    private static final int LIMIT = 100;

    private final Pushgateway gateway;
    private final RemoteWrite write;
    private final List<DescribedHandler> all = new ArrayList<>();

    /** Passes the path from the word {@code job} on as the only parameter. */
    private record RestOfPath(HttpHandler handler) implements HttpHandler {
        @Override
        public Optional<KeyUse> keyUse(HttpMethod method) {
            return handler.keyUse(method);
        }

        @Override
        public void open(HttpServerRequest request, List<String> path, long startNanos) {
            handler.open(
                    request,
                    List.of(GroupingKey.unescaped(request.path().substring("/metrics/".length()))),
                    startNanos);
        }

        @Override
        public Optional<String> timedAs() {
            return handler.timedAs();
        }

        @Override
        public boolean takesRestOfPath() {
            return true;
        }
    }

    /**
     * Handlers of a gateway.
     *
     * @param shared has workers of their own, since a push waits for the log
     */
    public PushHandlers(ApiHandler.Shared shared, Pushgateway gateway, RemoteWrite write, ApiForwarder forwarder) {
        this.gateway = gateway;
        this.write = write;
        add(shared, forwarder, "PUT", "Replaces a pushed group", asked -> push(asked, true));
        add(shared, forwarder, "POST", "Replaces metrics of a group", asked -> push(asked, false));
        add(shared, forwarder, "DELETE", "Deletes a pushed group", this::delete);
        all.add(new ApiHandler(shared, Scope.READ, 0, MetricsHandlers.own(this::list))
                .at(DescribedPath.of("metrics", "GET /v1/pushes", "Lists pushed groups")
                        .may("limit", "cursor")));
    }

    public List<DescribedHandler> all() {
        return List.copyOf(all);
    }

    private void add(
            ApiHandler.Shared shared, ApiForwarder forwarder, String method, String summary, ApiHandler.Call own) {
        boolean hasBody = !method.equals("DELETE");
        ApiHandler.Call call = forwarder.byLeader("push " + method, shared.workers(), plain(own));
        for (String job : List.of("job", "job" + GroupingKey.BASE64)) {
            DescribedPath path = DescribedPath.of(
                            "metrics",
                            method + " /metrics/" + job + "/{group}",
                            summary + "; /LABEL/VALUE may follow the job, repeatedly")
                    .takes(hasBody ? "text/plain" : "")
                    .answers(hasBody ? OK : ACCEPTED, "");
            DescribedHandler one = new ApiHandler(shared, Scope.WRITE, BODY_BYTES, call).at(path);
            all.add(new DescribedHandler(one.path(), new RestOfPath(one.handler())));
        }
    }

    /** Reports errors as text, as the Pushgateway does. */
    private static ApiHandler.Call plain(ApiHandler.Call call) {
        return asked -> {
            try {
                return call.answer(asked);
            } catch (AlertingException refused) {
                return ApiAnswer.text(refused.status(), refused.getMessage());
            } catch (NoRoomException full) {
                return WriteApi.refused(full);
            }
        };
    }

    private ApiAnswer push(ApiRequest asked, boolean isWhole) throws IOException {
        GroupingKey key = GroupingKey.parse(asked.path().get(0));
        Optional<ContentEncoding> encoding =
                ContentEncoding.of(asked.parameters().header(Parameters.ENCODING));
        if (encoding.isEmpty()) {
            return ApiAnswer.text(WriteApi.UNSUPPORTED_TYPE, "send the body plain or with gzip");
        }
        try (Arrival arrival = write.arrival(asked.tenant())) {
            Optional<byte[]> body = encoding.get().decode(asked.body(), BODY_BYTES, arrival);
            if (body.isEmpty()) {
                return ApiAnswer.text(WriteApi.TOO_LARGE, "the push has more than 2 MiB: split it");
            }
            String type = asked.parameters().header(Parameters.TYPE);
            return gateway.push(asked.tenant(), key, body.get(), type, isWhole)
                    .map(why -> "the group is kept, but queries lack some of its series: " + why)
                    .map(why -> ApiAnswer.text(ApiAnswer.BAD_REQUEST, why))
                    .orElse(ApiAnswer.text(OK, ""));
        }
    }

    private ApiAnswer delete(ApiRequest asked) throws IOException {
        gateway.delete(asked.tenant(), GroupingKey.parse(asked.path().get(0)));
        return ApiAnswer.text(ACCEPTED, "");
    }

    private ApiAnswer list(ApiRequest asked) throws IOException {
        String cursor = asked.parameters().first("cursor").orElse("0");
        if (!cursor.matches("\\d{1,10}")) {
            throw QueryException.badData("cursor is the next_cursor of an earlier answer");
        }
        int limit = asked.parameters().limit("limit").orElse(LIMIT);
        Pushgateway.Listed page = gateway.list(asked.tenant(), Long.parseLong(cursor), limit);
        JsonObject json = JsonObject.of(
                "pushes",
                new JsonArray(page.groups().stream().map(PushHandlers::shown).toList()),
                "next_cursor",
                page.next().map(Object::toString).orElse(null));
        return new ApiAnswer(OK, MediaTypes.JSON, json.toBuffer());
    }

    private static JsonObject shown(PushedGroup group) {
        return JsonObject.of(
                "path", group.key().path(),
                "labels", group.key().labels(),
                "metrics", List.copyOf(group.families().keySet()),
                "pushed_at", time(group.pushedAtMillis()).orElse(null),
                "failed_at", time(group.failedAtMillis()).orElse(null));
    }

    private static Optional<String> time(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of("" + Instant.ofEpochMilli(millis));
    }
}
