/** Seeded programs get the same answers on one partition, on four, and across splits. */
package io.windlass.server.it.sameness;
