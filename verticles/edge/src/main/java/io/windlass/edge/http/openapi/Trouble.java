package io.windlass.edge.http.openapi;

/**
 * A kind of problem that an endpoint can answer with.
 *
 * @param status the HTTP status
 * @param code the problem code
 * @param title a one-line description
 */
public record Trouble(int status, String code, String title) {}
