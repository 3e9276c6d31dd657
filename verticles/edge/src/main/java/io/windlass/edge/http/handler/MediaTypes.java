package io.windlass.edge.http.handler;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import java.util.Locale;

/** The media types that the edge reads and writes. */
public final class MediaTypes {
    public static final CharSequence JSON = HttpHeaders.createOptimized("application/json");
    public static final CharSequence LINES = HttpHeaders.createOptimized("application/x-ndjson");
    public static final CharSequence PROBLEM = HttpHeaders.createOptimized("application/problem+json");

    /** The Prometheus text exposition format. */
    public static final CharSequence METRICS = HttpHeaders.createOptimized("text/plain; version=0.0.4; charset=utf-8");

    public static final CharSequence HTML = HttpHeaders.createOptimized("text/html; charset=utf-8");

    private static final String CHARSET = "charset=";
    private static final String UTF_8 = "utf-8";
    private static final int NAME_CHARS_MAX = 40;

    private MediaTypes() {}

    /** Whether the headers declare uncompressed JSON in UTF-8. */
    public static boolean isJson(HttpServerRequest request) {
        return is(request, "application/json");
    }

    /** Whether the headers declare uncompressed NDJSON in UTF-8. */
    public static boolean isLines(HttpServerRequest request) {
        return is(request, "application/x-ndjson");
    }

    /** Returns the problem for a body with the wrong media type, charset or encoding. */
    public static Problem unsupported(HttpServerRequest request, String wanted) {
        String encoding = request.headers().get(HttpHeaders.CONTENT_ENCODING);
        String header = request.headers().get(HttpHeaders.CONTENT_TYPE);
        String charset = header == null ? UTF_8 : charset(header);
        String detail = "the body is not " + wanted + ": send the header Content-Type: " + wanted;
        if (!isPlain(encoding)) {
            detail = "bodies in " + truncate(encoding) + " are not read: send it uncompressed";
        } else if (!charset.equals(UTF_8)) {
            detail = "bodies in " + truncate(charset) + " are not read: send it as UTF-8";
        }
        return Problem.of(ProblemKind.UNSUPPORTED_MEDIA_TYPE, detail);
    }

    private static String truncate(String name) {
        return name.substring(0, Math.min(NAME_CHARS_MAX, name.length()));
    }

    private static boolean isPlain(String encoding) {
        return encoding == null || encoding.equalsIgnoreCase("identity");
    }

    private static boolean is(HttpServerRequest request, String type) {
        String header = request.headers().get(HttpHeaders.CONTENT_TYPE);
        String encoding = request.headers().get(HttpHeaders.CONTENT_ENCODING);
        return header != null && promises(header, type) && isPlain(encoding);
    }

    /** Whether a {@code Content-Type} header declares {@code type} in UTF-8. */
    public static boolean promises(String header, String type) {
        if (header.equals(type)) {
            return true;
        }
        String name = header.split(";", 2)[0].strip();
        return name.equalsIgnoreCase(type) && charset(header).equals(UTF_8);
    }

    /** The first declared charset that is not UTF-8, in lower case; UTF-8 if there is none. */
    private static String charset(String header) {
        String[] parts = header.toLowerCase(Locale.ROOT).split(";", -1);
        for (int i = 1; i < parts.length; i++) {
            String parameter = parts[i].strip().replace("\"", "");
            if (parameter.startsWith(CHARSET) && !parameter.equals(CHARSET + UTF_8)) {
                return parameter.substring(CHARSET.length());
            }
        }
        return UTF_8;
    }
}
