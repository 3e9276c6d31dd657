package io.windlass.edge.http.pages;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.regex.Pattern;

/** Evaluates {@code If-Match} and {@code If-None-Match} (RFC 9110, 8.8.3 and 13.1). */
final class EntityTags {
    private static final Pattern WEAK = Pattern.compile("W/(?=\")");
    private static final String ANY = "*";
    private static final int OK = 200;
    private static final int NOT_MODIFIED = 304;
    private static final int PRECONDITION_FAILED = 412;

    private EntityTags() {}

    /** The status of an answer to GET or HEAD whose body has this strong tag, quotes included. */
    static int status(HttpServerRequest request, String tag) {
        List<String> wanted = request.headers().getAll(HttpHeaders.IF_MATCH);
        if (!wanted.isEmpty() && !isNamed(wanted, tag, false)) {
            return PRECONDITION_FAILED;
        }
        List<String> known = request.headers().getAll(HttpHeaders.IF_NONE_MATCH);
        return isNamed(known, tag, true) ? NOT_MODIFIED : OK;
    }

    /** Our ETags contain no commas or spaces, so splitting the header on commas is safe. */
    private static boolean isNamed(List<String> headers, String tag, boolean isWeakEnough) {
        return headers.stream()
                .flatMap(Pattern.compile(",")::splitAsStream)
                .map(String::strip)
                .map(named -> isWeakEnough ? WEAK.matcher(named).replaceFirst("") : named)
                .anyMatch(named -> named.equals(tag) || named.equals(ANY));
    }
}
