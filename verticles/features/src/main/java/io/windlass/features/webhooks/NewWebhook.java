package io.windlass.features.webhooks;

import io.windlass.base.wire.Urls;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.webhook.StandardWebhooks;

/** A request to add a webhook. The node generates the secret. */
record NewWebhook(Webhook.Id webhook, Webhook.Wish wish) {
    Read<Command<Webhooks>> command(Entropy entropy) {
        return Urls.hasMask(wish.url())
                ? Read.bad(FieldType.INVALID_FIELD, "url", Urls.maskRefusal("url"))
                : Read.good(new WebhooksCommand.PutWebhook(webhook, wish, StandardWebhooks.secret(entropy)));
    }
}
