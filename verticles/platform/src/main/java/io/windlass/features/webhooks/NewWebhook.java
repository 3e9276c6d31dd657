package io.windlass.features.webhooks;

import io.windlass.base.wire.Urls;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;

/** A request to add a webhook. The node generates the secret. */
record NewWebhook(
        Webhook.Id webhook,
        Webhook.Wish wish,
        @Webhook.Concurrency Optional<Integer> maxConcurrency) {
    Read<Command<Webhooks>> command(Entropy entropy, Sealing sealing, RecordRequest<NewWebhook> form, Request request) {
        if (Urls.hasMask(wish.url())) {
            return Read.bad(FieldType.INVALID_FIELD, "url", Urls.maskRefusal("url"));
        }
        var sealed = new Webhook.Wish(sealing.sealPassword(webhook.tenant(), Webhook.URL, wish.url()), wish.events());
        var put = new WebhooksCommand.PutWebhook(webhook, sealed, webhook.newSecret(entropy, sealing));
        boolean setsLimit = maxConcurrency.isPresent() || form.names(request, "max_concurrency");
        return Read.good(
                setsLimit
                        ? new WebhooksCommand.PutLimitedWebhook(put, maxConcurrency.orElse(Webhook.CONCURRENCY_DEFAULT))
                        : put);
    }

    /** Starts a new cursor no later than the present ends of the other logs, whose clocks may lag. */
    Verb.Intent<Webhooks> place(Verb.Intent<Webhooks> put) {
        Plan<Webhooks> plan = partitions -> Plan.readAll(partitions, new Rewind.FindPlace(Optional.empty()))
                .then(ends -> Plan.submit(put).then(answer -> rewindIfNew(answer, ends.subList(1, partitions))));
        return new Verb.Intent<>(put.route(), put.command(), put.across(), Optional.of(first -> plan));
    }

    /** The answer stands even if the rewind fails, since only it has the secret. */
    private Plan.Step<Webhooks, Answer> rewindIfNew(Answer answer, List<Place> ends) {
        return answer instanceof Answer.Accepted accepted && accepted.success() == Answer.Success.CREATED
                ? Plan.submit(Route.at(0), new WebhooksCommand.RewindCursor(webhook, ends))
                        .transform(any -> Plan.done(answer))
                : Plan.done(answer);
    }
}
