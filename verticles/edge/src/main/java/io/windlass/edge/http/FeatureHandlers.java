package io.windlass.edge.http;

import io.windlass.edge.http.batch.HttpBatchHandler;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.endpoint.EndpointHandler;
import io.windlass.edge.http.handler.HeavyWork;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.PathTrie;
import io.windlass.edge.http.handler.SharedHttp;
import io.windlass.edge.http.pages.PageHandler;
import io.windlass.edge.http.push.Conversations;
import io.windlass.edge.http.push.WatchHandler;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PageFeature;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.protocol.Page;

/**
 * Creates one server's handlers for the endpoints and pages of features.
 *
 * @param service executes the requests
 * @param heavy parses and renders large batches off the event loop
 * @param bodyBytesMax the body size limit, unless an endpoint declares a higher one
 */
record FeatureHandlers(
        Service service,
        SharedHttp shared,
        Connections connections,
        Conversations conversations,
        HeavyWork heavy,
        int bodyBytesMax) {

    /** Adds the handlers of a feature. */
    <S> void add(Feature<S> feature, PathTrie<HttpHandler> handlers) {
        for (Endpoint<S> endpoint : feature.endpoints()) {
            handlers.add(endpoint.method().name(), endpoint.path(), handler(feature, endpoint));
        }
        for (Page<S> page : PageFeature.pagesOf(feature)) {
            handlers.add(page.method().name(), page.path(), PageHandler.of(feature, page, service, shared));
        }
    }

    private <S> HttpHandler handler(Feature<S> feature, Endpoint<S> endpoint) {
        if (endpoint.verb() instanceof Verb.Converse<S> converse) {
            return conversations.handler(feature, endpoint, converse);
        }
        if (endpoint.verb() instanceof Verb.Watch<S> watch) {
            return WatchHandler.of(feature, endpoint, watch, service, shared, connections);
        }
        HeavyWork own = heavy.of(feature.priority());
        int body = Math.max(bodyBytesMax, endpoint.bodyBytes());
        return endpoint.verb() instanceof Verb.Batch<S> batch
                ? HttpBatchHandler.of(feature, endpoint, batch, service, shared, own)
                : EndpointHandler.of(feature, endpoint, service, shared, own, connections, body);
    }
}
