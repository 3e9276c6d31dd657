package io.windlass.features.webhooks;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.EffectFeature;
import io.windlass.kernel.feature.EvictingFeature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** Webhooks and their deliveries. */
public final class WebhooksFeature
        implements ScheduledFeature<Webhooks>,
                EvictingFeature<Webhooks>,
                EffectFeature<Webhooks>,
                SplittableFeature<Webhooks>,
                DocumentedFeature<Webhooks> {
    private final Entropy entropy;
    private final Sealing sealing;
    private final OwnEvents own;

    /**
     * Creates the feature.
     *
     * @param entropy generates secrets before a request becomes a command
     * @param reserved the names of the node's own events
     * @param announced those of them that systems announce; the others are derived from the log
     */
    public WebhooksFeature(Entropy entropy, Sealing sealing, Set<String> reserved, Set<String> announced) {
        this.own = new OwnEvents(Set.copyOf(reserved), Set.copyOf(announced));
        this.entropy = entropy;
        this.sealing = sealing;
    }

    @Override
    public String name() {
        return "webhooks";
    }

    @Override
    public String group() {
        return "money";
    }

    @Override
    public Priority priority() {
        return Priority.HIGH;
    }

    @Override
    public List<RowType<?>> tables() {
        return Webhooks.TABLES;
    }

    @Override
    public Webhooks state(TableSource source) {
        return new Webhooks(source, own, sealing);
    }

    @Override
    public List<MessageType<Command<Webhooks>>> commands() {
        return WebhooksEndpoints.CONDITIONS.commands(MessageTypes.of(WebhooksCommand.class));
    }

    @Override
    public List<MessageType<Event<Webhooks>>> events() {
        return MessageTypes.of(WebhooksEvent.class);
    }

    @Override
    public List<Endpoint<Webhooks>> endpoints() {
        return WebhooksEndpoints.all(entropy, sealing, own);
    }

    @Override
    public List<Rejection> rejections() {
        return Preconditions.withRefusal(WebhooksRejection.values());
    }

    @Override
    public Glossary glossary() {
        return WebhooksGlossary.GLOSSARY;
    }

    @Override
    public List<String> malformedCodes() {
        return List.of(Malformed.FORBIDDEN);
    }

    /** Returns the commands that delete old deliveries and the remains of removed webhooks. */
    @Override
    public List<Command<Webhooks>> due(Webhooks committed, Deadlines deadlines) {
        List<Command<Webhooks>> due = new ArrayList<>(forget(committed.index.surplus(deadlines.byAge())));
        due.addAll(forget(committed.index.orphans(committed::isRemoved)));
        List<Webhook.Id> removed = committed.forgettable();
        if (!removed.isEmpty()) {
            due.add(new WebhooksCommand.ForgetWebhooks(removed));
        }
        return due;
    }

    @Override
    public List<Command<Webhooks>> evictions(Webhooks committed, Deadlines deadlines, IntPredicate tenants) {
        return forget(committed.index.evictable(tenants));
    }

    private static List<Command<Webhooks>> forget(List<Delivery> deliveries) {
        return deliveries.stream()
                .<Command<Webhooks>>map(delivery -> new WebhooksCommand.ForgetDelivery(delivery.id()))
                .toList();
    }

    @Override
    public List<Effect<Webhooks>> effects(Webhooks committed, Deadlines deadlines) {
        return committed
                .sendable(deadlines)
                .flatMap(delivery -> committed.webhookOf(delivery).stream()
                        .map(webhook -> DeliveryAttempts.send(
                                committed, delivery, webhook, deadlines.clocks().systemNanos())))
                .toList();
    }

    /** The request that hands an announcement to this feature. */
    public static NodeCall call(Announcement announcement) {
        return new NodeCall(announcement.tenant(), "POST " + WebhooksEndpoints.ANNOUNCEMENTS, out -> {
            out.text("message_id", announcement.id());
            out.text("event", announcement.event());
            out.object("data", announcement.data());
        });
    }

    /** All webhooks live in the lowest partition, and only it is asked for the id of a message. */
    @Override
    public Division<Webhooks> division() {
        return new Division<Webhooks>()
                .inherited(
                        Webhook.ROWS,
                        Webhook.Book.ROWS,
                        Delivery.ROWS,
                        Webhooks.Line.ROWS,
                        Standing.ROWS,
                        Cursor.ROWS,
                        Tally.ROWS)
                .copied(Webhooks.IDS)
                .by((state, fork) -> state.all()
                        .forEach(webhook -> state.cursors
                                .find(webhook.id())
                                .ifPresent(cursor -> state.cursors.put(cursor.in(fork.generation())))));
    }
}
