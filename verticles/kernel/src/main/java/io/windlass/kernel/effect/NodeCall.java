package io.windlass.kernel.effect;

import io.windlass.kernel.answer.Document;

/**
 * A request to an endpoint of the node itself, with all scopes.
 *
 * @param tenant the tenant on whose behalf the request is made
 * @param endpoint method, path and optional query, as in {@code POST /v1/transfers}
 * @param body the request body
 */
public record NodeCall(int tenant, String endpoint, Document body) implements OutboundCall {}
