/**
 * Webhooks: HTTP callbacks, signed according to Standard Webhooks 1.0.
 *
 * <p>Any feature can announce an event, see {@link io.windlass.kernel.effect.Announcement}, which
 * creates a delivery for each subscribed webhook. All webhooks live in the lowest partition of
 * their group. One partition is enough, because a delivery's commands cost far less than its HTTP
 * request.
 */
package io.windlass.features.webhooks;
