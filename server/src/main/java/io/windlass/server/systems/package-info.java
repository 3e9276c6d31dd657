/**
 * Lists the systems of this server, and connects each with what it needs outside its partitions.
 */
package io.windlass.server.systems;
