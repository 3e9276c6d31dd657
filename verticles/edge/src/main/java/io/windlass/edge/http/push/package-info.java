/**
 * Clients that stay connected to one endpoint, over a WebSocket or server-sent events: they watch
 * rows, or take part in a conversation.
 *
 * <pre>
 *   StreamReader --> WatchHandler ---------> NewsFeed          rows that change
 *        \---------> ConversationHandler --> LiveConnection    signals between clients
 * </pre>
 */
package io.windlass.edge.http.push;
