package io.windlass.kernel.effect;

import java.util.Map;

/**
 * An HTTP request.
 *
 * @param method the HTTP method
 * @param url absolute, {@code http} or {@code https}; {@code user:password@} is sent as basic
 *     authentication
 * @param headers by name
 * @param body sent in UTF-8; empty for none
 * @param tenant the tenant that chose the URL, which limits the addresses that it may reach
 */
public record HttpCall(
        String method, String url, Map<String, String> headers, String body, int tenant, HttpOptions options)
        implements OutboundCall {
    /** The tenant of a URL from the node's settings. */
    public static final int OF_SETTINGS = 0;

    /** A request that follows no redirect. */
    public HttpCall(String method, String url, Map<String, String> headers, String body, int tenant) {
        this(method, url, headers, body, tenant, HttpOptions.PLAIN);
    }

    /** This request with other options. */
    public HttpCall with(HttpOptions other) {
        return new HttpCall(method, url, headers, body, tenant, other);
    }

    /** A request that posts JSON to an address that {@code tenant} has chosen. */
    public static HttpCall post(int tenant, String url, String json) {
        return new HttpCall("POST", url, Map.of("Content-Type", "application/json"), json, tenant);
    }
}
