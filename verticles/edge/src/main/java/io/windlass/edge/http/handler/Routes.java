package io.windlass.edge.http.handler;

/** Takes the handlers of paths. */
@FunctionalInterface
public interface Routes {
    /** Adds a route; {@code path} has literal segments and {@code {name}}. */
    void add(String method, String path, HttpHandler handler);
}
