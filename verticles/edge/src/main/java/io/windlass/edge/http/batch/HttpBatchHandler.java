package io.windlass.edge.http.batch;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.handler.BodyLimit;
import io.windlass.edge.http.handler.HeavyWork;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.HttpMeters;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.request.BatchContext;
import io.windlass.edge.request.KeyUse;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Serves a batch endpoint, either as one JSON object or as NDJSON with one result per line.
 *
 * @param batch serves the endpoint
 * @param permission the right required for the batch and its items
 * @param gate admits or refuses callers
 * @param body the body size limit
 * @param heavy parses and renders large batches off the event loop
 */
public record HttpBatchHandler<S>(
        Endpoint<S> endpoint,
        BatchEndpoint<S> batch,
        Permission permission,
        HttpGate gate,
        BodyLimit body,
        HeavyWork heavy,
        HttpMeters.EndpointMeter meter)
        implements HttpHandler {

    /** Creates the handler for a batch endpoint. */
    public static <S> HttpBatchHandler<S> of(
            Feature<S> feature,
            Endpoint<S> endpoint,
            Verb.Batch<S> verb,
            Service service,
            SharedHttp shared,
            HeavyWork heavy) {
        return new HttpBatchHandler<>(
                endpoint,
                BatchEndpoint.of(feature, endpoint, verb, service),
                Permission.of(feature.access(), verb.item()),
                new HttpGate(shared.callers()),
                new BodyLimit(BatchLimits.DEFAULT.bodyBytesMax(), shared.bodies(feature)),
                heavy,
                shared.meters().of(endpoint.method() + " " + endpoint.path(), service));
    }

    /** Adds a batch that needs {@code operate} to the audit trail as one action, then runs {@code then}. */
    void audit(BatchContext context, Runnable then) {
        if (endpoint.access() == Endpoint.Scope.OPERATE) {
            context.caller().record(endpoint.method() + " " + endpoint.path(), HttpResponseStatus.OK.code(), then);
        } else {
            then.run();
        }
    }

    @Override
    public Optional<Feature<?>> owner() {
        return Optional.of(batch.feature());
    }

    @Override
    public Optional<KeyUse> keyUse(HttpMethod method) {
        return KeyUse.of(endpoint);
    }

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        HttpGate.Entry entry = gate.admit(request, permission);
        BatchExchange exchange = new BatchExchange(this, request, startNanos);
        if (entry.refusal().isPresent()) {
            exchange.collect(entry.refusal());
            return;
        }
        if (batch.isFull()) {
            exchange.collect(Optional.of(Problem.OVERLOADED));
            return;
        }
        boolean isLines = MediaTypes.isLines(request);
        // Format 4 cannot bind the key of a stream.
        boolean isWithheld = isLines && batch.keyBinding().isPresent();
        BatchContext context = BatchContext.of(entry.caller(), path, permission)
                .keyed(Objects.requireNonNullElse(request.getHeader("Idempotency-Key"), ""), isWithheld);
        if (!isLines) {
            exchange.begin(context);
            return;
        }
        Optional<Problem> refusal = LineExchange.refusal(request, batch.reader().limits());
        if (refusal.isPresent()) {
            exchange.collect(refusal);
        } else {
            new LineExchange(this, request, context, startNanos).begin();
        }
    }
}
