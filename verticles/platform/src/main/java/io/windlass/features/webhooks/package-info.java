/**
 * Webhooks: HTTP callbacks, signed according to Standard Webhooks 1.0.
 *
 * <p>A webhook is a cursor on the business events in the logs of money. Those of the wallet are derived from its own
 * events; other systems and clients log an {@link io.windlass.kernel.effect.Announcement}. The leader of each partition
 * runs a {@link io.windlass.features.webhooks.WebhookFeed}, which keeps a bounded window of deliveries filled.
 * Webhooks, cursors and deliveries live in the lowest partition.
 */
package io.windlass.features.webhooks;
