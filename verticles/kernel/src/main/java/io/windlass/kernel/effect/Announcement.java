package io.windlass.kernel.effect;

import io.windlass.kernel.answer.Document;
import java.util.Set;

/**
 * Announces an event to the webhooks that subscribe to it.
 *
 * @param id the message id, up to 200 characters; duplicates are not sent again
 * @param event such as {@code payment.succeeded}
 * @param data the payload, up to 16 KiB of JSON
 */
public record Announcement(int tenant, String id, String event, Document data) implements OutboundCall {
    /** The message numbers under which announcements are logged, in the lowest partition of their webhooks. */
    public static final Set<Integer> LOGGED_TYPES = Set.of(0x0A83, 0x0A87);
}
