package io.windlass.edge.http.pages;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.http.handler.DescribedHandler;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.RequestRouter;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.http.openapi.Edition;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.feature.Feature;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves the manual, the OpenAPI document and Swagger UI. The UI comes from its WebJar, so nothing
 * is fetched from other hosts. Used on event loops.
 */
public final class DocsPages {
    private static final CharSequence CSS = HttpHeaders.createOptimized("text/css; charset=utf-8");
    private static final CharSequence SCRIPT = HttpHeaders.createOptimized("text/javascript; charset=utf-8");
    private static final String ASSETS = "/docs/assets/{version}/";
    private static final String WEBJAR = "/META-INF/resources/webjars/swagger-ui/";

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; img-src 'self' data:; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                    + " style-src 'self'";

    /** Swagger UI sets styles from its script. */
    private static final String VIEWER_POLICY = POLICY + " 'unsafe-inline'";

    /** The files of Swagger UI. They go before the manual's own, which adapt them. */
    private static final String VIEWER = """
            </title>
            <link rel="stylesheet" href="/docs/assets/{version}/swagger-ui.css">
            <script defer src="/docs/assets/{version}/swagger-ui-bundle.js"></script>""";

    private static final String API = "api";

    /** The version is part of the path, so a file under it never changes. */
    private static final String FOR_EVER = "public, max-age=31536000, immutable";

    static final String ASK_AGAIN = "no-cache";
    private static final Problem NO_PAGE = Problem.of(ProblemKind.NOT_FOUND, "the manual has no such page: see /docs/");

    private final NodeStatus status;
    private final Map<Edition, HttpHandler> descriptions = new EnumMap<>(Edition.class);
    private final String version = Resources.version("org.webjars", "swagger-ui");
    private final Map<String, Buffer> files = new ConcurrentHashMap<>();

    /**
     * Creates the documentation pages of a node.
     *
     * @param more handlers in addition to the feature and built-in ones
     */
    public DocsPages(NodeStatus status, List<Feature<?>> features, List<DescribedHandler> more) {
        this.status = status;
        for (Edition edition : Edition.values()) {
            descriptions.put(edition, new DescriptionPage(edition, status.version(), features, more));
        }
    }

    public void addTo(RequestRouter router) {
        descriptions.forEach((edition, page) -> router.add("GET", edition.path(), page));
        // Kept for compatibility with the first release.
        router.add("GET", "/docs", (request, path, startNanos) -> manual(request, API));
        router.add("GET", "/docs/", (request, path, startNanos) -> manual(request, "index"));
        router.add("GET", "/docs/{page}", (request, path, startNanos) -> manual(request, path.get(0)));
        asset(router, "swagger-ui.css", CSS);
        asset(router, "swagger-ui-bundle.js", SCRIPT);
    }

    private void manual(HttpServerRequest request, String name) {
        HttpServerResponse response = request.response();
        PageWork.FILES.serve(
                request,
                () -> status.manual(name),
                found -> found.ifPresentOrElse(
                        file -> send(response, file, name.equals(API)), () -> Responder.send(response, NO_PAGE)));
    }

    private void send(HttpServerResponse response, Asset file, boolean hasViewer) {
        Buffer bytes = file.bytes();
        if (hasViewer) {
            String viewer = VIEWER.replace("{version}", version);
            bytes = Buffer.buffer(bytes.toString().replace("</title>", viewer));
        }
        response.putHeader("Content-Security-Policy", hasViewer ? VIEWER_POLICY : POLICY);
        response.putHeader(HttpHeaders.CACHE_CONTROL, ASK_AGAIN);
        Responder.send(response, 200, file.type(), bytes);
    }

    private void asset(RequestRouter router, String name, CharSequence type) {
        router.add("GET", ASSETS + name, (request, path, startNanos) -> {
            if (path.get(0).equals(version)) {
                asset(request, type, WEBJAR + version + "/" + name);
            } else {
                Responder.send(request.response(), Problem.of(ProblemKind.NOT_FOUND, "this node has " + version));
            }
        });
    }

    /** Serves a cached asset. Assets can be megabytes, so a worker unpacks them. */
    private void asset(HttpServerRequest request, CharSequence type, String resource) {
        HttpServerResponse response = request.response();
        PageWork.FILES.serve(
                request, () -> files.computeIfAbsent(resource, name -> Buffer.buffer(Resources.read(name))), file -> {
                    response.putHeader(HttpHeaders.CACHE_CONTROL, FOR_EVER);
                    response.putHeader("X-Content-Type-Options", "nosniff");
                    Responder.send(response, 200, type, file);
                });
    }
}
