/** The parts that all senders of webhooks share: the outbox of a feature, and the signature. */
package io.windlass.kernel.webhook;
