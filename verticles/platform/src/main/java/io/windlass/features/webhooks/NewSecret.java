package io.windlass.features.webhooks;

import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.Command;

/** A request to rotate the secret of a webhook. */
record NewSecret(
        Webhook.Id webhook,

        @Property(
                value = "The seconds for which the old secret signs too.",
                example = "86400",
                max = 604_800,
                defaultValue = "86400")
        int overlapSeconds) {
    Read<Command<Webhooks>> command(Entropy entropy, Sealing sealing) {
        return Read.good(
                new WebhooksCommand.RotateSecret(webhook, webhook.newSecret(entropy, sealing), overlapSeconds));
    }
}
