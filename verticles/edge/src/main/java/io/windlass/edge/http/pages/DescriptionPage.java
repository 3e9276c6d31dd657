package io.windlass.edge.http.pages;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.handler.DescribedHandler;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.openapi.DescribedPath;
import io.windlass.edge.http.openapi.Edition;
import io.windlass.edge.http.openapi.OpenApi;
import io.windlass.kernel.feature.Feature;
import java.util.List;
import java.util.Optional;

/**
 * Serves the OpenAPI document. A worker builds it on the first request, because building would
 * block an event loop and many nodes never need it. Used on one event loop.
 */
final class DescriptionPage implements HttpHandler {
    private final Edition edition;
    private final String version;
    private final List<Feature<?>> features;
    private final List<DescribedHandler> more;
    private Optional<Asset> document = Optional.empty();

    /**
     * Describes everything that the node serves.
     *
     * @param version the software version
     * @param more handlers in addition to the feature and built-in ones
     */
    DescriptionPage(Edition edition, String version, List<Feature<?>> features, List<DescribedHandler> more) {
        this.edition = edition;
        this.version = version;
        this.features = features;
        this.more = more;
    }

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        PageWork.FILES.serve(request, this::document, made -> made.send(request));
    }

    private synchronized Asset document() {
        if (document.isEmpty()) {
            document = Optional.of(make());
        }
        return document.get();
    }

    private Asset make() {
        List<DescribedPath> paths = more.stream().map(DescribedHandler::path).toList();
        Buffer text = Buffer.buffer(OpenApi.of(edition, version, features, ProblemPages::troubles, paths));
        return new Asset(MediaTypes.JSON.toString(), text);
    }
}
