/**
 * Mirrors scores in sorted sets of Redis, and reads ranks from them. Nothing of it is loaded unless
 * {@code redis.server} is set. The node starts and runs without Redis, and sends what it missed
 * when it is back.
 */
package io.windlass.edge.external.redis;
