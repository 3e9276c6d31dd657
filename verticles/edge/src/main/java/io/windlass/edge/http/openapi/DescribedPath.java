package io.windlass.edge.http.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.protocol.Page;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a path that is not a feature endpoint.
 *
 * @param tag its OpenAPI tag
 * @param method the HTTP method
 * @param path the path, with parameter names in braces
 * @param summary a one-line description
 * @param status the success status
 * @param answer the media type of a success; empty if it has no body
 * @param body the media type of the request's body; empty if it has none
 * @param needed the required query parameters
 * @param others the optional query parameters
 * @param grant the grant or scope that it needs; empty until {@link #granted} declares it
 */
public record DescribedPath(
        String tag,
        String method,
        String path,
        String summary,
        int status,
        String answer,
        String body,
        List<String> needed,
        List<String> others,
        String grant) {
    /** The grant of a route that needs no key. */
    public static final String PUBLIC = "none";

    /** The grant of a route that takes any key. */
    public static final String ANY_KEY = "any";

    /** The media type of JSON. */
    public static final String JSON = "application/json";

    private static final Pattern VALUE = Pattern.compile("\\{([^}]+)}");
    private static final String IF_MATCH = "If-Match";
    private static final int OK = 200;
    private static final int SWITCHING_PROTOCOLS = 101;

    /**
     * A path that answers with JSON and takes neither a body nor parameters.
     *
     * @param endpoint method and path, as {@code GET /v1/info}
     */
    public static DescribedPath of(String tag, String endpoint, String summary) {
        String[] words = endpoint.split(" ", 2);
        return new DescribedPath(tag, words[0], words[1], summary, OK, JSON, "", List.of(), List.of(), "");
    }

    /** The path of a page of a feature. */
    static DescribedPath of(Feature<?> feature, Page<?> page) {
        Page.About about = page.about();
        return of(feature.name(), page.method() + " " + page.path(), about.summary())
                .answers(OK, about.answer())
                .takes(about.body())
                .may(about.parameters().toArray(String[]::new))
                .granted(page.scope()
                        .map(scope ->
                                Permission.of(feature.access().system(), scope).grant())
                        .orElse(PUBLIC));
    }

    /** Returns a copy with another success status and media type. */
    public DescribedPath answers(int otherStatus, String type) {
        return new DescribedPath(tag, method, path, summary, otherStatus, type, body, needed, others, grant);
    }

    /** Returns a copy that accepts a body of the media type {@code type}. */
    public DescribedPath takes(String type) {
        return new DescribedPath(tag, method, path, summary, status, answer, type, needed, others, grant);
    }

    /** Returns a copy with the required query parameters {@code names}. */
    public DescribedPath needs(String... names) {
        return new DescribedPath(tag, method, path, summary, status, answer, body, List.of(names), others, grant);
    }

    /** Returns a copy with the optional query parameters {@code names}. */
    public DescribedPath may(String... names) {
        return new DescribedPath(tag, method, path, summary, status, answer, body, needed, List.of(names), grant);
    }

    /** Returns a copy that obeys the header {@code If-Match}. */
    public DescribedPath conditional() {
        return may(Stream.concat(others.stream(), Stream.of(IF_MATCH)).toArray(String[]::new));
    }

    /** Returns a copy that declares the grant or scope that it needs. */
    public DescribedPath granted(String right) {
        return new DescribedPath(tag, method, path, summary, status, answer, body, needed, others, right);
    }

    /** Returns a copy with another HTTP method. */
    public DescribedPath by(String otherMethod) {
        return new DescribedPath(tag, otherMethod, path, summary, status, answer, body, needed, others, grant);
    }

    /** The operation of an OpenAPI document. */
    ObjectNode operation() {
        ObjectNode operation = Schemas.object();
        String name = method.toLowerCase(Locale.ROOT) + Names.subject(path);
        operation.put("operationId", name).put("summary", summary).put(OpenApi.GRANT, grant);
        operation.putArray("tags").add(tag);
        VALUE.matcher(path).results().forEach(value -> parameter(operation, "path", value.group(1), true));
        needed.forEach(one -> parameter(operation, "query", one, true));
        others.forEach(one -> parameter(operation, one.equals(IF_MATCH) ? "header" : "query", one, false));
        if (!body.isEmpty()) {
            content(operation.putObject("requestBody"), body);
        }
        responses(operation.putObject("responses"));
        return Common.secured(operation);
    }

    private static void parameter(ObjectNode operation, String place, String name, boolean isRequired) {
        Common.parameter(operation, name, place)
                .put("required", isRequired)
                .putObject("schema")
                .put("type", "string");
    }

    private void responses(ObjectNode responses) {
        ObjectNode usual = responses.putObject(Integer.toString(status));
        boolean isSocket = status == SWITCHING_PROTOCOLS;
        usual.put("description", isSocket ? "The WebSocket is open." : "Done, or found.");
        if (!answer.isEmpty()) {
            content(usual, answer);
        }
        responses
                .putObject("default")
                .put("description", "What went wrong.")
                .putObject("content")
                .putObject("application/problem+json")
                .set("schema", Common.reference("schemas", "Problem"));
    }

    /** Adds the content of a body. */
    private static void content(ObjectNode about, String type) {
        ObjectNode schema = about.putObject("content").putObject(type).putObject("schema");
        if (!type.equals(JSON)) {
            schema.put("type", "string");
        }
    }
}
