package io.windlass.edge.http.handler;

import io.windlass.edge.http.openapi.DescribedPath;

/**
 * A handler that belongs to no feature.
 *
 * @param path its route and API description
 */
public record DescribedHandler(DescribedPath path, HttpHandler handler) {}
