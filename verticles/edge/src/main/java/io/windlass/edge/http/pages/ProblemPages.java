package io.windlass.edge.http.pages;

import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Serves the description of each problem code. Immutable. */
public final class ProblemPages implements HttpHandler {
    private final Map<String, ProblemKind> kinds = new TreeMap<>();

    ProblemPages(List<? extends Feature<?>> features) {
        ProblemKind.ofTheEdge().forEach(this::add);
        features.forEach(feature -> kinds(feature).forEach(this::add));
    }

    @Override
    public void open(HttpServerRequest request, List<String> path, long startNanos) {
        Optional<ProblemKind> kind = find(path.get(0));
        if (kind.isPresent()) {
            NodePages.json(request.response(), kind.get());
        } else {
            Responder.send(request.response(), Problem.of(ProblemKind.NOT_FOUND, "no problem has this code"));
        }
    }

    Optional<ProblemKind> find(String code) {
        return Optional.ofNullable(kinds.get(code));
    }

    /** The problems with which the endpoints of a feature can answer. */
    static List<ProblemKind> troubles(Feature<?> feature) {
        return Stream.concat(ProblemKind.ofTheEdge().stream(), kinds(feature).stream())
                .toList();
    }

    /** The problems that a feature declares, without those of the edge. */
    public static List<ProblemKind> kinds(Feature<?> feature) {
        List<ProblemKind> kinds = new ArrayList<>();
        feature.rejections().forEach(rejection -> kinds.add(ProblemKind.of(rejection)));
        if (feature instanceof DocumentedFeature<?> own) {
            own.malformedCodes().forEach(code -> kinds.add(ProblemKind.ofMalformed(code)));
        }
        for (Endpoint<?> endpoint : feature.endpoints()) {
            for (Field<?> field : endpoint.fields()) {
                kinds.add(ProblemKind.ofMalformed(field.missingCode()));
            }
        }
        return kinds;
    }

    private void add(ProblemKind kind) {
        kinds.putIfAbsent(kind.code(), kind);
    }
}
