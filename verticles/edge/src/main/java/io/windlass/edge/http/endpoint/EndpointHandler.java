package io.windlass.edge.http.endpoint;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.handler.BodyLimit;
import io.windlass.edge.http.handler.HeavyWork;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.HttpMeters;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.request.EndpointCall;
import io.windlass.edge.request.KeyUse;
import io.windlass.edge.request.SingleRequests;
import io.windlass.edge.stream.StreamThread;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.ports.MemoryPool;
import java.util.List;
import java.util.Optional;

/**
 * Serves one endpoint of a feature over HTTP.
 *
 * @param call the endpoint
 * @param gate admits or refuses callers
 * @param body the body size limit
 * @param heavy parses large bodies off the event loop
 * @param rows the shape of the result, if it is a paginated list
 * @param isTagged whether a success has an {@code ETag}
 * @param singles packs plain requests, if the endpoint has a batch for them
 */
public record EndpointHandler<S>(
        EndpointCall<S> call,
        HttpGate gate,
        HttpMeters.EndpointMeter meter,
        BodyLimit body,
        HeavyWork heavy,
        SharedHttp shared,
        Connections connections,
        Optional<ListedRows.Shape> rows,
        boolean isTagged,
        Optional<SingleRequests<S>> singles)
        implements HttpHandler {

    public static <S> EndpointHandler<S> of(
            Feature<S> feature,
            Endpoint<S> endpoint,
            Service service,
            SharedHttp shared,
            HeavyWork heavy,
            Connections connections,
            int max) {
        return new EndpointHandler<>(
                EndpointCall.of(feature, endpoint, service),
                new HttpGate(shared.callers()),
                shared.meters().of(endpoint.method() + " " + endpoint.path(), service),
                new BodyLimit(max, shared.bodies(feature)),
                heavy,
                shared,
                connections,
                ListedRows.Shape.of(endpoint),
                Preconditions.isTagged(endpoint, feature.endpoints()),
                SingleRequests.of(feature, endpoint, service));
    }

    @Override
    public Optional<Feature<?>> owner() {
        return Optional.of(call.feature());
    }

    @Override
    public Optional<KeyUse> keyUse(HttpMethod method) {
        return KeyUse.of(call.endpoint());
    }

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        Optional<RowFormat> format = rows.flatMap(shape -> RowFormat.of(request, shape));
        if (format.isEmpty() || request.method().equals(HttpMethod.HEAD)) {
            new Exchange(this, request, path, startNanos).begin();
        } else {
            ListedRows.Shape shape = rows.orElseThrow();
            new RowExchange(this, shape, format.get(), request, startNanos).begin(path);
        }
    }

    /** The media type of a success; a page of a list is JSON, whatever its rows are sent as. */
    CharSequence mediaType() {
        return rows.isPresent() ? MediaTypes.JSON : call.mediaType();
    }

    /** A {@code DELETE} that ignored parameters in its body would delete more than was meant. */
    boolean readsBody(HttpServerRequest request) {
        return hasBody()
                || (request.method().equals(HttpMethod.DELETE)
                        && (request.headers().contains(HttpHeaders.CONTENT_LENGTH)
                                || request.headers().contains(HttpHeaders.TRANSFER_ENCODING))
                        && call.endpoint().fields().stream().anyMatch(field -> field.place() == Field.Place.QUERY));
    }

    boolean hasBody() {
        return call.endpoint().method().hasBody();
    }

    /** The thread that pushes its events; empty if this node lacks a partition. */
    Optional<StreamThread<S>> streamThread() {
        return shared.streams().of(call.feature(), call.service(), replies());
    }

    /** The memory for large answers. */
    MemoryPool replies() {
        return shared.replies(call.feature());
    }
}
