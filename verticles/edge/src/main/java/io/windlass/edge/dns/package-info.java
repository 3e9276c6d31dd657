/** Resolves the names of scrape targets, webhooks and providers without blocking a thread. */
package io.windlass.edge.dns;
