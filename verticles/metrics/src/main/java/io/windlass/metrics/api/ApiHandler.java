package io.windlass.metrics.api;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.Caller;
import io.windlass.edge.http.handler.BodyCollector;
import io.windlass.edge.http.handler.BodyLimit;
import io.windlass.edge.http.handler.DescribedHandler;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.http.openapi.DescribedPath;
import io.windlass.edge.request.KeyUse;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.alerting.Entries;
import io.windlass.metrics.config.AlertingException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The handler to one call of the API, which a worker answers.
 *
 * @param scope what a key has to be allowed to do
 * @param bodyBytes how large a body may be
 * @param isTagged whether a GET has an {@code ETag}, or a write obeys {@code If-Match}
 */
public record ApiHandler(Shared shared, Endpoint.Scope scope, int bodyBytes, Call call, boolean isTagged)
        implements HttpHandler {
    private static final Optional<String> METER = Optional.of("metrics");

    private static final int OK = 200;
    private static final String DRY_RUN = "dry_run";

    /**
     * The parts that all handlers have in common.
     *
     * @param system their name in grants
     * @param bodies the memory for bodies
     */
    public record Shared(String system, HttpGate gate, MemoryPool bodies, Workers workers) {}

    /** Answers requests, on a worker. */
    interface Call {
        ApiAnswer answer(ApiRequest asked) throws IOException;
    }

    ApiHandler(Shared shared, Endpoint.Scope scope, int bodyBytes, Call call) {
        this(shared, scope, bodyBytes, call, false);
    }

    /** This handler of a GET, with an {@code ETag}. */
    ApiHandler tagged() {
        return new ApiHandler(shared, scope, bodyBytes, call, true);
    }

    /** This handler of a write, which obeys the tag of what {@code read} answers. */
    ApiHandler guardedBy(Entries entries, Call read) {
        Call guarded = MetricsHandlers.own(new EditedDocument(entries, read, call));
        return new ApiHandler(shared, scope, bodyBytes, guarded, true);
    }

    /** This handler at {@code path}, with its grant in the description. */
    DescribedHandler at(DescribedPath path) {
        DescribedPath granted = path.granted(permission().grant());
        boolean isChange = scope == Endpoint.Scope.OPERATE && !path.method().equals("GET");
        Call checked = asked -> checkedForDryRun(asked, path.others().contains(DRY_RUN));
        return new DescribedHandler(
                isTagged && !path.method().equals("GET") ? granted.conditional() : granted,
                isChange ? new ApiHandler(shared, scope, bodyBytes, checked, isTagged) : this);
    }

    /** Refuses a change whose sender takes it for a dry run. */
    private ApiAnswer checkedForDryRun(ApiRequest asked, boolean hasDryRun) throws IOException {
        for (String name : asked.parameters().names()) {
            boolean isAskedFor = name.replaceAll("[-_]", "").equalsIgnoreCase("dryrun")
                    && !asked.parameters().all(name).stream().allMatch("false"::equalsIgnoreCase);
            if (isAskedFor && !(hasDryRun && name.equals(DRY_RUN))) {
                String why = hasDryRun ? name + " is unknown: write dry_run" : "this request has no dry_run";
                return ApiAnswer.problem(AlertCall.problem(AlertingException.invalid(why)));
            }
        }
        return call.answer(asked);
    }

    private Permission permission() {
        return Permission.of(shared.system(), scope);
    }

    @Override
    public Optional<String> timedAs() {
        return METER;
    }

    @Override
    public Optional<KeyUse> keyUse(HttpMethod method) {
        // An operator's POST adds a silence, sends a notification or deletes the samples up to now.
        boolean isRepeatable = scope != Endpoint.Scope.OPERATE || !method.equals(HttpMethod.POST);
        return scope == Endpoint.Scope.READ ? Optional.empty() : Optional.of(KeyUse.plain(isRepeatable));
    }

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        boolean feedsAlerts = scope == Endpoint.Scope.WRITE && !request.method().equals(HttpMethod.DELETE);
        HttpGate.Entry entry = shared.gate().admit(request, permission(), feedsAlerts);
        boolean hasBody = !request.method().equals(HttpMethod.GET);
        int most = hasBody ? bodyBytes : 0;
        new BodyCollector(request, new BodyLimit(most, shared.bodies()), new BodyCollector.Receiver() {
                    @Override
                    public void body(byte[] bytes) {
                        serve(request, entry.caller(), path, bytes);
                    }

                    @Override
                    public void refused(Problem why) {
                        Responder.send(request.response(), why);
                    }
                })
                .begin(entry.refusal());
    }

    private void serve(HttpServerRequest request, Caller caller, List<String> path, byte[] bytes) {
        RawParameters raw = RawParameters.of(request, bytes);
        shared.workers()
                .run(
                        request,
                        () -> call.answer(new ApiRequest(
                                caller.tenant(),
                                path,
                                raw.parse(),
                                bytes,
                                Optional.empty(),
                                request.response()::closed)))
                .onSuccess(answer -> send(request, caller, answer))
                .onFailure(bug -> Responder.fail(request.response(), bug));
    }

    private void send(HttpServerRequest request, Caller caller, ApiAnswer answer) {
        boolean isChange =
                !request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD);
        if (isTagged
                && answer.status() == OK
                && !isChange
                && !request.response().ended()) {
            request.response().putHeader(HttpHeaders.ETAG, answer.tag());
        }
        Runnable send = () -> answer.writeTo(request);

        if (isChange && scope == Endpoint.Scope.OPERATE) {
            caller.record(HttpGate.action(request), answer.status(), send);
        } else {
            send.run();
        }
    }
}
