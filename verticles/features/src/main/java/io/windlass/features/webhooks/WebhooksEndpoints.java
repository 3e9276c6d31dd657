package io.windlass.features.webhooks;

import static io.windlass.kernel.endpoint.Endpoint.Scope.OPERATE;
import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;
import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;
import static io.windlass.kernel.record.RecordEndpoint.delete;
import static io.windlass.kernel.record.RecordEndpoint.get;
import static io.windlass.kernel.record.RecordEndpoint.post;

import io.windlass.features.webhooks.WebhooksCommand.PutWebhook;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.webhook.StandardWebhooks;
import java.util.List;
import java.util.Optional;

/** The endpoints of webhooks. */
final class WebhooksEndpoints {
    private static final String ALL = "/v1/webhooks";
    static final String ANNOUNCEMENTS = ALL + "/announcements";
    private static final String WEBHOOK = ALL + "/{webhook_id}";
    private static final String DELIVERIES = WEBHOOK + "/deliveries";

    private static final RecordRequest<NewWebhook> NEW =
            RecordRequest.of(NewWebhook.class, Endpoint.Method.PUT, WEBHOOK);

    private WebhooksEndpoints() {}

    /** A request to add a webhook. The node generates the secret. */
    record NewWebhook(Webhook.Id webhook, Webhook.Wish wish) {}

    static List<Endpoint<Webhooks>> all(Entropy entropy) {
        return List.of(
                new Endpoint<>(
                        1_001,
                        Endpoint.Method.PUT,
                        WEBHOOK,
                        OPERATE,
                        "Creates a webhook and returns its signing secret, or"
                                + " updates its subscription",
                        NEW.fields(),
                        Optional.empty(),
                        new Verb.Submit<>(
                                RecordEndpoint.result(Webhook.Shown.class),
                                List.of(Success.DONE, Success.CREATED),
                                request -> read(request, entropy))),
                get(1_002, WEBHOOK, OPERATE, "Shows a webhook")
                        .asks(WebhooksQuestion.ShowWebhook.class, WebhooksQuestion.Entry.class),
                get(1_003, ALL, OPERATE, "Lists all webhooks")
                        .asks(WebhooksQuestion.ListWebhooks.class, WebhooksQuestion.All.class),
                delete(1_004, WEBHOOK, OPERATE, "Deletes a webhook")
                        .submits(WebhooksCommand.RemoveWebhook.class, WebhooksEvent.Removed.class),
                get(1_005, DELIVERIES, READ, "Lists the latest deliveries of a webhook")
                        .asks(WebhooksQuestion.ListDeliveries.class, WebhooksQuestion.Newest.class),
                post(1_006, DELIVERIES + "/{delivery_id}/resend", WRITE, "Resends a delivery")
                        .submits(WebhooksCommand.Resend.class, WebhooksEvent.Again.class),
                post(1_007, ANNOUNCEMENTS, WRITE, "Publishes an event to the subscribed webhooks")
                        .submits(WebhooksCommand.Announce.class, WebhooksEvent.Receipt.class));
    }

    private static Read<Verb.Intent<Webhooks>> read(Request request, Entropy entropy) {
        NewWebhook made = NEW.read(request);
        return Read.good(
                new Verb.Intent<>(
                        Route.lowest(request.tenant()),
                        new PutWebhook(
                                made.webhook(), made.wish(), StandardWebhooks.secret(entropy))));
    }
}
