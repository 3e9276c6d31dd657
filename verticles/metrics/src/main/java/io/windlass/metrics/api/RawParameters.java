package io.windlass.metrics.api;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.handler.EntityTags;
import io.windlass.metrics.forward.SampleForwarding;
import io.windlass.metrics.promql.limits.QueryException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;

/** The parameters of a request as text, which the event loop takes and a worker parses. */
record RawParameters(String query, String form, String type, String encoding, String tags, String route) {
    static final String FORM = "application/x-www-form-urlencoded";
    private static final int COUNT_MAX = 1_024;

    static RawParameters of(HttpServerRequest request, byte[] body) {
        String type = Objects.toString(request.getHeader(HttpHeaders.CONTENT_TYPE), "");
        // curl labels every body as a form; only the paths of Prometheus take one.
        boolean isForm = request.path().startsWith("/api/v1/")
                && !request.path().equals("/api/v1/write")
                && !request.path().equals(OtlpApi.OF_PROMETHEUS)
                && type.toLowerCase(Locale.ROOT).startsWith(FORM);
        return new RawParameters(
                Objects.toString(request.query(), ""),
                isForm ? new String(body, StandardCharsets.UTF_8) : "",
                type,
                Objects.toString(request.getHeader(HttpHeaders.CONTENT_ENCODING), ""),
                EntityTags.condition(request).orElse(""),
                Objects.toString(request.getHeader(SampleForwarding.ROUTE), ""));
    }

    Parameters parse() {
        if (Math.max(count(query), count(form)) > COUNT_MAX) {
            throw QueryException.badData("a request may have " + COUNT_MAX + " parameters: send several requests");
        }
        return new Parameters(query, form)
                .withHeader(SampleForwarding.ROUTE, route)
                .withHeader(Parameters.TYPE, type)
                .withHeader(Parameters.IF_MATCH, tags)
                .withHeader(Parameters.ENCODING, encoding);
    }

    private static long count(String text) {
        return 1 + text.chars().filter(letter -> letter == '&' || letter == ';').count();
    }
}
