/**
 * The production profile: three nodes on addresses of their own, with TLS on every port, keys for
 * two tenants and four partitions of money. Features that work alone fail here in combination, so
 * every main flow and every real client belongs into {@code ProductionIT}.
 */
package io.windlass.server.production;
