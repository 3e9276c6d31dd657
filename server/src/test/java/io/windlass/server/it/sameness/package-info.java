/** Seeded programs get the same answers on one partition, on four, across splits, and from the last release. */
package io.windlass.server.it.sameness;
