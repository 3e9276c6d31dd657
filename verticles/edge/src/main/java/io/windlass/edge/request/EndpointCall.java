package io.windlass.edge.request;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.access.Caller;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.rule.CommandId;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Serves one endpoint of a feature, independent of the protocol. Any thread.
 *
 * @param feature the feature that owns the endpoint
 * @param endpoint its definition
 * @param reader parses its requests
 * @param permission the right that they need
 * @param service executes them
 */
public record EndpointCall<S>(
        Feature<S> feature, Endpoint<S> endpoint, RequestReader reader, Permission permission, Service service) {
    private static final Set<String> AUDITED = Set.of("id", "name", "board", "tenant", "grants");

    /** Creates the call with a new {@link RequestReader}. */
    public static <S> EndpointCall<S> of(Feature<S> feature, Endpoint<S> endpoint, Service service) {
        return new EndpointCall<>(
                feature,
                endpoint,
                new RequestReader(endpoint, service),
                Permission.of(feature.access(), endpoint),
                service);
    }

    /** The media type of a success. */
    public String mediaType() {
        return endpoint.verb() instanceof Verb.Single<S> single
                ? single.result().mediaType()
                : "application/json";
    }

    /**
     * Returns a problem if the endpoint writes and is overloaded; checked before reading the body.
     */
    public Optional<Problem> refusal() {
        boolean submits = endpoint.verb() instanceof Verb.Submit<S>
                || (endpoint.verb() instanceof Verb.Run<S> && endpoint.access() == Endpoint.Scope.WRITE);
        return submits && service.isFull(feature, false) ? Optional.of(Problem.OVERLOADED) : Optional.empty();
    }

    /**
     * Executes a parsed request. If it is malformed or forbidden, returns the problem and does not
     * call {@code onReply}.
     */
    public Optional<Problem> serve(Caller caller, Read<Request> read, Consumer<Reply> onReply) {
        if (read instanceof Read.Bad<Request> bad) {
            return Optional.of(Problem.of(bad.why()));
        }
        Request request = ((Read.Good<Request>) read).value();
        Optional<String> refusal = permission.refusal(request);
        if (refusal.isPresent()) {
            return refusal.map(Gate::forbidden);
        }
        Consumer<Reply> paged = withCursor(request, onReply);
        Consumer<Reply> shown =
                permission.mayRead(request) ? paged : reply -> paged.accept(WithoutReadFields.of(reply));
        boolean isAudited = endpoint.method() != Endpoint.Method.GET && permission.isAudited(request);
        service.call(
                feature,
                endpoint.verb(),
                request,
                isAudited
                        ? reply -> caller.record(
                                action(request) + created(reply.answer()),
                                Problem.statusOf(reply.answer()),
                                () -> shown.accept(reply))
                        : shown);
        return Optional.empty();
    }

    /** Executes a request with the claim of its key, if it is valid, allowed and not audited; else returns false. */
    public boolean submit(Request request, KeyClaim claim, Consumer<Reply> onReply) {
        if (permission.refusal(request).isPresent()
                || permission.isAudited(request)
                || !(plan(request) instanceof Read.Good<Plan<S>> plan)) {
            return false;
        }
        boolean mayRead = permission.mayRead(request);
        service.callClaiming(
                feature, plan.value(), claim, reply -> onReply.accept(mayRead ? reply : WithoutReadFields.of(reply)));
        return true;
    }

    /** Whether requests submit commands, so that {@link #submit} may be called. */
    public boolean submits() {
        return endpoint.verb() instanceof Verb.Submit<S> || endpoint.verb() instanceof Verb.Run<S>;
    }

    private Read<Plan<S>> plan(Request request) {
        return endpoint.verb() instanceof Verb.Submit<S> submit
                ? submit.reader().read(request).then(intent -> Read.<Plan<S>>good(partitions -> Plan.submit(intent)))
                : ((Verb.Run<S>) endpoint.verb()).reader().read(request);
    }

    private Consumer<Reply> withCursor(Request request, Consumer<Reply> onReply) {
        if (reader.cursor().isEmpty()) {
            return onReply;
        }
        var origin = (RawRequest) ((ParsedRequest) request).origin().orElseThrow();
        return reply -> onReply.accept(reader.cursor().orElseThrow().complete(reply, origin.raws()));
    }

    /** The members that identify the object which a POST has made, since its path does not. */
    private String created(Answer answer) {
        if (endpoint.method() != Endpoint.Method.POST
                || !(answer instanceof Answer.Accepted accepted)
                || accepted.success() != Answer.Success.CREATED) {
            return "";
        }
        JsonObject members = JsonWriter.write(accepted.document()).toJsonObject();
        members.fieldNames().removeIf(name -> !name.endsWith("_id") && !AUDITED.contains(name));
        return " " + members.encode();
    }

    /** The method and the path of {@code request}, whichever port it came from. */
    private String action(Request request) {
        String path = endpoint.path();
        for (Field<?> field : endpoint.fields()) {
            if (field.place() == Field.Place.PATH) {
                Object value = request.get(field);
                String text = value instanceof CommandId id ? id.words() : value.toString();
                path = path.replace(
                        "{" + field.name() + "}",
                        text.replace("%", "%25").replace("/", "%2F").replace("{", "%7B"));
            }
        }
        return endpoint.method() + " " + path;
    }
}
