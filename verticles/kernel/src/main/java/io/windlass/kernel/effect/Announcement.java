package io.windlass.kernel.effect;

import io.windlass.kernel.answer.Document;

/**
 * Announces an event to the webhooks that subscribe to it.
 *
 * @param id the message id, up to 200 characters; duplicates are not sent again
 * @param event such as {@code payment.succeeded}
 * @param data the payload, up to 16 KiB of JSON
 */
public record Announcement(int tenant, String id, String event, Document data) implements OutboundCall {}
