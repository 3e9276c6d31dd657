/** HTTP connection management: limits, timeouts and WebSocket upgrades. */
package io.windlass.edge.http.connection;
