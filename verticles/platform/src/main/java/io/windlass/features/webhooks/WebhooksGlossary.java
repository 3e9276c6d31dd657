package io.windlass.features.webhooks;

import io.windlass.kernel.field.Glossary;

/** The details of the routes of webhooks. */
final class WebhooksGlossary {
    static final Glossary GLOSSARY = Glossary.of("""
                    PUT /v1/webhooks/{webhook_id}: A max_concurrency of null restores 200. The events of a \
                    reservation have its last 20 movements and no lines. payment.refunded has refund_id, order_id \
                    and refund beside the payment.
                    POST /v1/webhooks/{webhook_id}/deliveries/{delivery_id}/resend: It also enables a webhook that \
                    410 has disabled.
                    POST /v1/webhooks/{webhook_id}/rewind: In the position, a partition that has split stands for \
                    its children.
                    """);

    private WebhooksGlossary() {}
}
