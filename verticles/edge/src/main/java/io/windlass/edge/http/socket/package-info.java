/**
 * The WebSocket at {@code /v1/stream}: requests to endpoints and their answers as messages, and
 * subscriptions to events.
 */
package io.windlass.edge.http.socket;
