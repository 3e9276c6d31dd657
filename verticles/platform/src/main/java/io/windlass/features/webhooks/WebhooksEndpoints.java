package io.windlass.features.webhooks;

import static io.windlass.kernel.endpoint.Endpoint.Scope.OPERATE;
import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;
import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;
import static io.windlass.kernel.record.RecordEndpoint.delete;
import static io.windlass.kernel.record.RecordEndpoint.get;
import static io.windlass.kernel.record.RecordEndpoint.post;
import static io.windlass.kernel.record.RecordEndpoint.put;

import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import java.util.List;

/** The endpoints of webhooks. */
final class WebhooksEndpoints {
    static final Preconditions CONDITIONS = new Preconditions("webhooks", 0x0A09);

    private static final String ALL = "/v1/webhooks";
    static final String ANNOUNCEMENTS = ALL + "/announcements";
    private static final String WEBHOOK = ALL + "/{webhook_id}";
    private static final RecordRequest<NewWebhook> FORM =
            RecordRequest.of(NewWebhook.class, Endpoint.Method.PUT, WEBHOOK);
    private static final String DELIVERIES = WEBHOOK + "/deliveries";

    private WebhooksEndpoints() {}

    static List<Endpoint<Webhooks>> all(Entropy entropy, Sealing sealing, OwnEvents own) {
        return List.of(
                placing(CONDITIONS.guard(put(
                                1_001,
                                WEBHOOK,
                                OPERATE,
                                "Creates a webhook and returns its signing secret, or" + " updates its subscription")
                        .submits(
                                NewWebhook.class,
                                Webhook.Shown.class,
                                (wish, request) -> wish.command(entropy, sealing, FORM, request),
                                Success.DONE,
                                Success.CREATED))),
                get(1_002, WEBHOOK, OPERATE, "Shows a webhook")
                        .asks(WebhooksQuestion.ShowWebhook.class, WebhooksQuestion.Entry.class),
                ListSearch.of(
                        get(1_003, ALL, OPERATE, "Lists all webhooks")
                                .asks(WebhooksQuestion.ListWebhooks.class, WebhooksQuestion.All.class),
                        "webhook_id"),
                CONDITIONS.guard(delete(1_004, WEBHOOK, OPERATE, "Deletes a webhook")
                        .submits(WebhooksCommand.RemoveWebhook.class, WebhooksEvent.Removed.class)),
                get(1_005, DELIVERIES, READ, "Lists the latest deliveries of a webhook")
                        .asks(WebhooksQuestion.ListDeliveries.class, WebhooksQuestion.Newest.class),
                post(1_006, DELIVERIES + "/{delivery_id}/resend", WRITE, "Resends a delivery")
                        .submits(WebhooksCommand.Resend.class, WebhooksEvent.Again.class),
                post(1_007, ANNOUNCEMENTS, WRITE, "Publishes an event to the subscribed webhooks")
                        .submits(
                                WebhooksCommand.Announce.class,
                                WebhooksEvent.Receipt.class,
                                (message, request) -> own.guard(message, request.principal())),
                get(1_012, WEBHOOK + "/status", READ, "Shows the position, lag and failures of a webhook")
                        .asks(
                                Webhook.Id.class,
                                WebhooksQuestion.Progress.class,
                                (id, request) -> new WebhooksQuestion.ShowProgress(id, request.timeNanos())),
                post(1_016, WEBHOOK + "/rewind", OPERATE, "Sends the events after a position or time again")
                        .runs(
                                Rewind.class,
                                RecordEndpoint.result(Rewind.Rewound.class),
                                Success.DONE,
                                (rewind, request) -> rewind.plan()),
                post(1_008, WEBHOOK + "/secret", OPERATE, "Rotates the signing secret of a webhook")
                        .submits(
                                NewSecret.class,
                                WebhooksEvent.Rotation.class,
                                (wish, request) -> wish.command(entropy, sealing))
                        .unrepeatable());
    }

    /** Lets a group of several partitions run the request as {@link NewWebhook#place}. */
    private static Endpoint<Webhooks> placing(Endpoint<Webhooks> put) {
        Verb.Submit<Webhooks> plain = (Verb.Submit<Webhooks>) put.verb();
        Verb.Reader<Verb.Intent<Webhooks>> reader = request -> plain.reader()
                .read(request)
                .then(intent -> Read.good(FORM.read(request).place(intent)));
        return put.with(put.fields(), put.id(), new Verb.Submit<>(plain.result(), plain.successes(), reader));
    }
}
