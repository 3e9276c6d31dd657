package io.windlass.edge.http.push;

import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.connection.EventStream;
import io.windlass.edge.http.endpoint.ListPages;
import io.windlass.edge.http.handler.ForeignPages;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.RequestReader;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Resumable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Service;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Reads the requests that open a stream.
 *
 * @param gate admits or refuses callers
 * @param reader reads requests to the endpoint
 */
record StreamReader(Permission permission, HttpGate gate, RequestReader reader) {
    /** The response while the node or the partition group is starting. */
    static final Problem STARTING = Problem.of(
            new Unavailable(Unavailable.Reason.STARTING, "the node, or a group of its partitions, is starting"));

    private static final byte[] NO_BODY = {};

    /** A reader of the requests to an endpoint. */
    static StreamReader of(Feature<?> feature, Endpoint<?> endpoint, Service service, SharedHttp shared) {
        return new StreamReader(
                Permission.of(feature.access(), endpoint),
                new HttpGate(shared.callers()),
                new RequestReader(endpoint, service));
    }

    /** Admits and parses a request; on failure, sends the problem and returns empty. */
    Optional<Request> read(HttpServerRequest request, List<String> path, Connections connections) {
        HttpGate.Entry entry = gate.admit(request, permission);
        Optional<Problem> refusal =
                entry.refusal().or(() -> ForeignPages.readRefusal(request)).or(() -> connections.admitStream(request));
        if (refusal.isPresent()) {
            Responder.send(request.response(), refusal.get());
            return Optional.empty();
        }
        String query = request.query() == null ? "" : request.query();
        String last = request.headers().get(EventStream.LAST_ID);
        if (last != null
                && permission.fields().stream().anyMatch(field -> field.name().equals(Resumable.FROM))) {
            query = ListPages.behind(query, URLEncoder.encode(last, StandardCharsets.UTF_8));
        }
        Read<Request> read = reader.read(entry.caller().principal(), path, query, NO_BODY, Optional.empty());
        if (read instanceof Read.Bad<Request> bad) {
            Responder.send(request.response(), Problem.of(bad.why()));
            return Optional.empty();
        }
        Request parsed = ((Read.Good<Request>) read).value();
        Optional<String> forbidden = permission.refusal(parsed);
        forbidden.ifPresent(why -> Responder.send(request.response(), Gate.forbidden(why)));
        return forbidden.isPresent() ? Optional.empty() : Optional.of(parsed);
    }
}
