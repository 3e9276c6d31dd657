package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.PageFeature;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the document that describes all endpoints of some features. */
public final class OpenApi {
    static final String KEY = "key";

    /** The member of an operation that names the grant or scope it needs. */
    static final String GRANT = "x-windlass-grant";

    private static final String DESCRIPTION = """
            Amounts are decimal texts with at most the digits of their currency; times are RFC 3339
            in UTC with nine digits; a position `<partition>:<sequence>` says where in the log an
            answer stands. Every refusal is a problem document (RFC 9457) whose `outcome` says
            whether something was executed and whose `retry` says what to do next. A request that
            is sent again with the same id is not executed twice while the id is remembered: for
            ever for money, as long as its event for a score, and for the topic's retention in the
            queue. A later version may add members to answers, so a client should ignore those
            that it does not know.

            An `Idempotency-Key` that supplies an id has the scope of that id. Any other belongs to its
            tenant, end user, method and path, and to the prefixes of the sender's grants. Two requests
            are the same if their query, `If-Match` and body are, apart from spacing and the order of
            members. Routes that are safe to repeat ignore the key:
            queries, the renewal of a token, the handover of a node, and routes without credentials.

            Most cursors carry the filters of their first page, and refuse other filters with 400. Any
            `limit` may go with a cursor. `HEAD` works wherever `GET` does, and an answer with an `ETag`
            supports `If-None-Match`. Outside metrics and alerts, a write that does not list `If-Match`
            refuses it and `If-None-Match` with 400. The body of a `PUT` may repeat the ids of its path.""";

    private final ObjectNode root = Schemas.object();
    private final ObjectNode paths;
    private final ObjectNode responses;
    private final Schemas schemas;
    private final Sentences sentences = new Sentences();
    private final Set<String> tags = new LinkedHashSet<>();

    private OpenApi(String version) {
        root.put("openapi", "3.1.0");
        ObjectNode info = root.putObject("info");
        info.put("title", "Windlass").put("version", version).put("description", DESCRIPTION);
        info.putObject("license").put("name", "Apache-2.0").put("identifier", "Apache-2.0");
        root.putArray("servers").addObject().put("url", "/");
        root.putArray("tags");
        paths = root.putObject("paths");
        ObjectNode components = root.putObject("components");
        schemas = new Schemas(components.putObject("schemas"));
        Common.problem(components.withObjectProperty("schemas").putObject("Problem"));
        Common.headers(components.putObject("headers"));
        responses = components.putObject("responses");
        components
                .putObject("securitySchemes")
                .putObject(KEY)
                .put("type", "http")
                .put("scheme", "bearer")
                .put("description", "An API key, a token or a JWT; a node without keys needs none.");
    }

    /**
     * The document in UTF-8.
     *
     * @param troubles every problem that the endpoints of a feature can answer with
     * @param more additional paths that belong neither to a feature nor to {@link NodePaths}
     */
    public static byte[] of(
            Edition edition,
            String version,
            List<Feature<?>> features,
            Function<Feature<?>, List<ProblemKind>> troubles,
            List<DescribedPath> more) {
        OpenApi document = new OpenApi(version);
        features.forEach(feature -> document.add(feature, troubles.apply(feature)));
        NodePaths.ALL.forEach(document::add);
        more.forEach(document::add);
        document.tags.forEach(tag -> document.root.withArray("tags").addObject().put("name", tag));
        edition.apply(document.root);
        document.sentences.complete(document.root);
        try {
            return new ObjectMapper().writeValueAsBytes(document.root);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    private <S> void add(Feature<S> feature, List<ProblemKind> troubles) {
        tags.add(feature.name());
        Map<Integer, List<ProblemKind>> byStatus =
                new TreeMap<>(troubles.stream().collect(Collectors.groupingBy(ProblemKind::status)));
        byStatus.forEach((status, codes) -> responses.set(feature.name() + "-" + status, Common.problem(codes)));

        List<Operation> operations = feature.endpoints().stream()
                .map(one -> new Operation(
                        feature.name(), Permission.of(feature.access(), one).grant(), one, byStatus.keySet(), schemas))
                .toList();
        // GET responses come first, so that a shared schema is named after the resource.
        operations.forEach(Operation::nameWhatIsRead);
        for (Operation operation : operations) {
            ObjectNode path = paths.withObjectProperty(operation.endpoint().path());
            String method = operation.endpoint().method().name().toLowerCase(Locale.ROOT);
            path.set(method, operation.describe());
        }
        PageFeature.pagesOf(feature).forEach(page -> add(DescribedPath.of(feature, page)));
        sentences.own(feature.name(), feature);
        sentences.belong(root.withObjectProperty("components").withObjectProperty("schemas"), feature);
    }

    private void add(DescribedPath path) {
        tags.add(path.tag());
        String method = path.method().toLowerCase(Locale.ROOT);
        paths.withObjectProperty(path.path()).set(method, path.operation());
    }
}
