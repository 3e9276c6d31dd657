package io.windlass.edge.http.handler;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.kernel.endpoint.Preconditions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Evaluates {@code If-Match} and {@code If-None-Match} (RFC 9110, 8.8.3 and 13.1). */
public final class EntityTags {
    private static final Pattern WEAK = Pattern.compile("W/(?=\")");

    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;
    private static final int PRECONDITION_FAILED = 412;

    private EntityTags() {}

    /** The status of an answer to GET or HEAD whose body has this strong tag, quotes included. */
    public static int status(HttpServerRequest request, String tag) {
        List<String> wanted = request.headers().getAll(HttpHeaders.IF_MATCH);
        if (!wanted.isEmpty() && !isNamed(wanted, tag, false)) {
            return PRECONDITION_FAILED;
        }
        List<String> known = request.headers().getAll(HttpHeaders.IF_NONE_MATCH);
        return isNamed(known, tag, true) ? NOT_MODIFIED : OK;
    }

    /** The precondition of a write, for {@link Preconditions#hold}; empty if it has none. */
    public static Optional<String> condition(HttpServerRequest request) {
        MultiMap headers = request.headers();
        return headers.contains(HttpHeaders.IF_MATCH) || headers.contains(HttpHeaders.IF_NONE_MATCH)
                ? Optional.of(Preconditions.condition(
                        headers.getAll(HttpHeaders.IF_MATCH), headers.getAll(HttpHeaders.IF_NONE_MATCH)))
                : Optional.empty();
    }

    private static boolean isNamed(List<String> headers, String tag, boolean isWeakEnough) {
        String tags = String.join(",", headers);
        return Preconditions.names(isWeakEnough ? WEAK.matcher(tags).replaceAll("") : tags, tag);
    }
}
